package io.gokafka.broker.feature.share;

import io.gokafka.api.OffsetGap;
import io.gokafka.api.request.Isolation;
import io.gokafka.api.request.KeyWaits;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.ShareState;
import io.gokafka.api.request.ShareState.Range;
import io.gokafka.broker.feature.share.SharePartition.Moment;
import io.gokafka.broker.partition.LocalPartition;
import io.gokafka.broker.partition.read.PartitionReader;
import io.gokafka.broker.partition.replica.HandoverGate;
import io.gokafka.common.memory.Reservation;
import java.time.Duration;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The dispatcher of a key-ordered queue. It reads the keys ahead, and delivers each key's first job without its neighbors in the log. The
 * lock of {@code records} also guards the order, the workers and the mutable fields.
 */
final class KeyDispatcher implements Dispatcher {
    /** A response stays on the heap until its worker has read it. */
    private static final int MAX_RESPONSE_BYTES = 1 << 20;

    private final PartitionReader log;
    private final Isolation isolation;
    private final HandoverGate handover;
    private final Supplier<Moment> clock;
    private final OrderingMemory memory;
    private final JobReader reader;
    private final KeyOrder order;
    private final GuardedPartition records;
    private final WorkerShares workers = new WorkerShares();
    private int counted;
    private boolean isClosed;

    KeyDispatcher(
            ShareServices services,
            LocalPartition hosted,
            ShareState state,
            Isolation isolation,
            Supplier<Moment> clock) {
        this.log = hosted.reader();
        this.isolation = isolation;
        this.handover = hosted.replica().handoverGate();
        this.clock = clock;
        this.memory = services.ordering();
        this.reader = new JobReader(log, isolation, services.reads(), memory.batches());
        List<OffsetGap> gaps = services.image()
                .usedOffsets()
                .gaps(state.key().topicId(), state.key().partition());
        this.order =
                new KeyOrder(state, gaps, services.loading(state, clock.get().config()));
        this.records = new GuardedPartition(order.partition());
    }

    @Override
    public GuardedPartition records() {
        return records;
    }

    @Override
    public boolean hasWork(Moment now) {
        skipDeleted(now);
        long end = log.end(isolation);
        return records.inspect(partition ->
                partition.nextOffset(end, now).isPresent() || nextRead(end, now).isPresent());
    }

    @Override
    public boolean acquireSome(Delivery delivery, int maxBytes, boolean mayExceed, int round) {
        if (!delivery.isEmpty()) {
            return false;
        }
        NavigableSet<Long> wanted = share(delivery.claim());
        if (wanted.isEmpty()) {
            return readKeys();
        }
        readAhead();
        deliver(wanted, delivery, maxBytes, mayExceed);
        delivery.claim()
                .member()
                .ifPresent(member -> records.update(
                        _ -> workers.took(member, delivery.claim().count())));
        return false;
    }

    @Override
    public void readAhead() {
        try {
            var _ = readKeys();
        } catch (RequestException _) {
            // Known jobs need not wait for this, such as a download from tiered storage. A fetch without jobs reports
            // the cause.
        }
    }

    private boolean readKeys() {
        Moment before = clock.get();
        skipDeleted(before);
        long end = log.end(isolation);
        OptionalLong from = records.inspect(_ -> nextRead(end, before));
        if (from.isEmpty()) {
            return false;
        }
        List<KeyOrder.Stretch> stretches = reader.keys(from.getAsLong());
        change(now -> order.read(stretches, maxEntries(now), now));
        return !stretches.isEmpty();
    }

    /** While there are jobs to deliver, reading is deferred until there is room for many keys. */
    private OptionalLong nextRead(long end, Moment now) {
        int limit = order.partition().nextOffset(end, now).isPresent() ? nearlyFull(now) : maxEntries(now);
        return order.firstUnread() < end && order.mayRead(limit, now)
                ? OptionalLong.of(order.firstUnread())
                : OptionalLong.empty();
    }

    /** Each entry may become a range of the stored state. */
    private int maxEntries(Moment now) {
        return (int) Math.min(now.maxRanges(), memory.maxEntries(counted));
    }

    private int nearlyFull(Moment now) {
        return maxEntries(now) * 9 / 10;
    }

    private NavigableSet<Long> share(Claim claim) {
        Moment now = clock.get();
        skipDeleted(now);
        long start = log.logStartOffset();
        long end = log.end(isolation);
        int maxLocks = now.config().maxRecordLocks();
        return records.inspect(partition -> {
            // A worker without a session asks only for what it can start.
            long share = claim.member()
                    .map(member -> workers.share(member, Math.min(order.lines().lines(), maxLocks)))
                    .orElse(claim.wanted());
            return partition.available(
                    start, end, Math.min(Math.min(share, claim.wanted()), maxLocks - partition.locked()));
        });
    }

    private void deliver(NavigableSet<Long> wanted, Delivery delivery, int maxBytes, boolean mayExceed) {
        // Responses shrink while slow workers hold the budget.
        long limit = Math.min(
                Math.min(maxBytes, MAX_RESPONSE_BYTES), memory.responses().available() / 8);
        while (!wanted.isEmpty() && delivery.claim().wanted() > 0) {
            long first = wanted.getFirst();
            long room = limit - delivery.bytes();
            switch (reader.select(wanted, room).orElse(null)) {
                case JobReader.Deleted(long last) -> {
                    change(now -> order.skipDeleted(first, last, now));
                    wanted.headSet(last, true).clear();
                }
                case JobReader.Found found
                when found.batch().sizeInBytes() <= room || (mayExceed && delivery.isEmpty()) -> {
                    lock(found, delivery);
                    wanted.headSet(found.offsets().getLast(), true).clear();
                }
                case null, default -> wanted.clear();
            }
        }
    }

    /** Locks only jobs that are in the batch. A client would report any other offset as a gap, which finishes the job. */
    private void lock(JobReader.Found found, Delivery delivery) {
        Claim claim = delivery.claim();
        long before = claim.count();
        Reservation reserved = memory.responses().reserve(found.batch().sizeInBytes(), Duration.ZERO);
        records.update(partition -> {
            if (handover.isClosing()) {
                claim.end();
            }
            Moment now = clock.get();
            found.offsets().forEach(offset -> partition.acquire(claim, offset, now));
        });
        if (claim.count() > before) {
            delivery.keep(found.batch(), reserved);
        } else {
            reserved.close();
        }
    }

    @Override
    public void skipDeleted(Moment now) {
        long start = log.logStartOffset();
        records.update(partition -> {
            partition.endPauses(now);
            order.skipDeleted(0, start - 1, now);
        });
    }

    @Override
    public void fetches(String member, Moment now) {
        records.update(_ -> workers.fetches(member, now));
    }

    @Override
    public void left(String member) {
        records.update(_ -> workers.left(member));
    }

    @Override
    public List<Range> toStore(Supplier<List<KeyLines.Run>> offsets) {
        return records.inspect(_ -> order.toStore(offsets.get(), clock.get()));
    }

    @Override
    public OptionalInt waitingGeneration(long offset) {
        return records.inspect(_ -> order.waitingGeneration(offset));
    }

    @Override
    public void stored(SharePartition.Change stored) {
        change(now -> {
            order.partition().stored(stored);
            order.stored(stored, now);
        });
    }

    @Override
    public Optional<KeyWaits> keyWaits() {
        long end = log.end(isolation);
        return Optional.of(records.inspect(partition -> {
            Moment now = clock.get();
            partition.endPauses(now);
            boolean lacksRoom = order.firstUnread() < end && order.lines().entries() >= nearlyFull(now);
            return order.lines()
                    .waits(lacksRoom, !partition.available(0, end, 1).isEmpty());
        }));
    }

    /** Changes the lines, and accounts for their memory. */
    private void change(Consumer<Moment> action) {
        records.update(_ -> {
            action.accept(clock.get());
            int entries = isClosed ? 0 : order.lines().entries();
            memory.count(counted, entries);
            counted = entries;
        });
    }

    @Override
    public void close() {
        change(_ -> isClosed = true);
        reader.close();
    }
}
