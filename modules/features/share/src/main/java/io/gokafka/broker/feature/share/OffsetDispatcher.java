package io.gokafka.broker.feature.share;

import io.gokafka.api.OffsetGap;
import io.gokafka.api.request.ShareState;
import io.gokafka.broker.feature.share.SharePartition.Moment;
import io.gokafka.broker.partition.LocalPartition;
import io.gokafka.broker.partition.read.PartitionReader;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Supplier;

/** The dispatcher of an unordered queue. It delivers the lowest available offsets, in their stored batches. */
final class OffsetDispatcher implements Dispatcher {
    private final PartitionReader log;
    private final Supplier<Moment> clock;
    private final QueueReader reader;
    private final GuardedPartition records;

    OffsetDispatcher(ShareServices services, LocalPartition hosted, ShareState state, Supplier<Moment> clock) {
        this.log = hosted.reader();
        this.clock = clock;
        this.reader = new QueueReader(log, services.reads());
        List<OffsetGap> gaps = services.image()
                .usedOffsets()
                .gaps(state.key().topicId(), state.key().partition());
        this.records = new GuardedPartition(new SharePartition(state, gaps, clock.get()));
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
        // A read that finds only offsets without records is followed by a larger one.
        int growth = delivery.isEmpty() ? round : 0;
        long wanted = Math.min(claim.wanted(), before.config().maxRecordLocks()) << growth;
        QueueReader.Read read =
                reader.read(from, wanted, maxBytes, mayExceed, before.config().isolation());
        records.update(partition -> partition.acquire(claim, from, read.batches(), clock.get()));
        delivery.keep(read);
        return !read.batches().isEmpty();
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
