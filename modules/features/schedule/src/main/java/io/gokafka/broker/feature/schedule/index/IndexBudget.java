package io.gokafka.broker.feature.schedule.index;

import io.gokafka.broker.limit.FairShare;
import io.gokafka.broker.limit.Holdings;
import io.gokafka.broker.limit.Shortage;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** Limits the pending records in the partitions that one broker leads. Thread-safe. */
public final class IndexBudget {
    /** The heap size of a {@link PendingRecord} record, with its slots in the table and the queue. */
    public static final int RECORD_BYTES = 64;

    /** The minimum headroom beyond the limit, for records that are admitted concurrently. */
    private static final int MIN_MARGIN = 200;

    private final long limit;
    private final FairShare fair;
    private final AtomicLong inMemory = new AtomicLong();
    private final Holdings waiting = new Holdings();
    private final AtomicInteger partitions = new AtomicInteger();

    /** A budget for a number of records. */
    public IndexBudget(long limit, FairShare fair) {
        this.fair = fair;
        this.limit = limit;
    }

    /** The number of pending records as a fraction of the limit. */
    public double usedRatio() {
        return (double) waiting.total() / limit;
    }

    /** The bytes that the indexes take. */
    public long heapBytes() {
        return inMemory.get() * RECORD_BYTES;
    }

    /** See {@link FairShare#describeLargest}. */
    public Optional<String> describeLargestTeam() {
        return fair.describeLargest(waiting);
    }

    /** Empty when the topic's team has room for the new keys. */
    Optional<Shortage> check(String topic, long newKeys) {
        return fair.check(topic, newKeys, limit, waiting);
    }

    boolean admitsInMargin(String topic, long newKeys) {
        return fair.ignoringHeap()
                .check(topic, newKeys, limit + margin(), waiting)
                .isEmpty();
    }

    private long margin() {
        return Math.max(MIN_MARGIN, limit / 8);
    }

    /** Whether half of the memory is free, or there is room for this many records. */
    boolean isWorthRefill(long records) {
        return limit - inMemory.get() >= Math.min(records, limit / 2);
    }

    Share open(String topic) {
        partitions.incrementAndGet();
        return new Share(topic);
    }

    /** One partition's share. One thread at a time. */
    final class Share {
        private final String topic;
        private long ownInMemory;
        private long ownElsewhere;

        private Share(String topic) {
            this.topic = topic;
        }

        /** Sets the number of records in the index, and of those that will enter it later. */
        void set(long indexed, long notIndexed) {
            inMemory.addAndGet(indexed - ownInMemory);
            waiting.add(topic, indexed + notIndexed - ownInMemory - ownElsewhere);
            ownInMemory = indexed;
            ownElsewhere = notIndexed;
        }

        /** Whether the partition must drop records, for example after this broker has inherited another's partitions. */
        boolean isExceeded() {
            long max = limit + margin();
            return inMemory.get() > max && ownInMemory > max / partitions.get();
        }

        void close() {
            set(0, 0);
            partitions.decrementAndGet();
        }
    }
}
