package io.gokafka.broker.feature.share;

import io.gokafka.api.OffsetGap;
import io.gokafka.api.request.Isolation;
import io.gokafka.api.request.ShareState;
import io.gokafka.api.request.ShareState.Range;
import io.gokafka.broker.feature.share.SharePartition.Moment;
import io.gokafka.broker.partition.LocalPartition;
import io.gokafka.broker.partition.read.PartitionReader;
import io.gokafka.broker.partition.replica.HandoverGate;
import io.gokafka.common.memory.MemoryBudget;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.Supplier;

/** The dispatcher of an unordered queue. It delivers the lowest available offsets, in their stored batches to members and unpacked to workers without a session. */
final class OffsetDispatcher implements Dispatcher {
    private final PartitionReader log;
    private final Supplier<Moment> clock;
    private final QueueReader reader;
    private final GuardedPartition records;
    private final HandoverGate handover;
    private final MemoryBudget responses;

    /** One reader for each isolation level, which a group can change at any time. */
    private final Map<Isolation, JobReader> jobReaders = new EnumMap<>(Isolation.class);

    OffsetDispatcher(ShareServices services, LocalPartition hosted, ShareState state, Supplier<Moment> clock) {
        this.log = hosted.reader();
        this.clock = clock;
        this.reader = new QueueReader(log, services.reads());
        this.handover = hosted.replica().handoverGate();
        this.responses = services.ordering().responses();
        for (Isolation isolation : List.of(Isolation.READ_UNCOMMITTED, Isolation.READ_COMMITTED)) {
            jobReaders.put(
                    isolation,
                    new JobReader(
                            log,
                            isolation,
                            services.reads(),
                            services.ordering().batches()));
        }
        List<OffsetGap> gaps = services.image()
                .usedOffsets()
                .gaps(state.key().topicId(), state.key().partition());
        this.records = new GuardedPartition(new SharePartition(
                state, gaps, services.loading(state, clock.get().config())));
    }

    @Override
    public GuardedPartition records() {
        return records;
    }

    @Override
    public boolean hasWork(Moment now) {
        return nextOffset(now).isPresent();
    }

    @Override
    public boolean acquireSome(Delivery delivery, int maxBytes, boolean mayExceed, int round) {
        Claim claim = delivery.claim();
        Moment before = clock.get();
        OptionalLong next = nextOffset(before);
        // An earlier offset may have become available meanwhile, and is left for the next fetch.
        if (next.isEmpty() || next.getAsLong() < claim.nextOffset()) {
            return false;
        }
        long from = next.getAsLong();
        if (claim.holder() instanceof Holder.ByReceipt) {
            return acquireUnpacked(
                    delivery, from, maxBytes, mayExceed, before.config().isolation());
        }
        // A read that finds only offsets without records is followed by a larger one.
        int growth = delivery.isEmpty() ? round : 0;
        long wanted = Math.min(claim.wanted(), before.config().maxRecordLocks()) << growth;
        QueueReader.Read read =
                reader.read(from, wanted, maxBytes, mayExceed, before.config().isolation());
        lock(claim, from, read.batches());
        delivery.keep(read);
        return !read.batches().isEmpty();
    }

    private boolean acquireUnpacked(
            Delivery delivery, long from, int maxBytes, boolean mayExceed, Isolation isolation) {
        JobWindow window = new JobWindow(
                from, delivery.claim().wanted(), Math.min(maxBytes, responses.available() / 8), mayExceed);
        Objects.requireNonNull(jobReaders.get(isolation)).fill(window);
        delivery.keep(window.records(), responses.reserve(window.bytes(), Duration.ZERO));
        lock(delivery.claim(), from, window.batches());
        return !window.batches().isEmpty();
    }

    /** A handover checks for locks under the same mutex, so it cannot miss these. */
    private void lock(Claim claim, long from, List<SharePartition.Batch> batches) {
        records.update(partition -> {
            if (handover.isClosing()) {
                claim.end();
            }
            partition.acquire(claim, from, batches, clock.get());
        });
    }

    /** The locks of members are not stored. */
    @Override
    public List<Range> toStore(Supplier<List<KeyLines.Run>> offsets) {
        return records.inspect(partition -> offsets.get().stream()
                .flatMap(run -> partition.locksToStore(run.first(), run.last(), clock.get()).stream())
                .filter(Range::isLocked)
                .toList());
    }

    @Override
    public void close() {
        jobReaders.values().forEach(JobReader::close);
    }

    private OptionalLong nextOffset(Moment now) {
        long start = log.logStartOffset();
        long end = log.end(now.config().isolation());
        return records.inspect(partition -> {
            OptionalLong next = partition.nextOffset(end, now);
            if (next.isPresent() && next.getAsLong() < start) {
                partition.skipDeleted(start);
                return partition.nextOffset(end, now);
            }
            return next;
        });
    }

    @Override
    public void skipDeleted(Moment now) {
        long start = log.logStartOffset();
        records.update(partition -> {
            partition.endPauses(now);
            partition.skipDeleted(start);
        });
    }
}
