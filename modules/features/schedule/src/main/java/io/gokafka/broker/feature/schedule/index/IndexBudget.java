package io.gokafka.broker.feature.schedule.index;

import io.gokafka.broker.limit.FairShare;
import io.gokafka.broker.limit.Holdings;
import io.gokafka.broker.limit.Shortage;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** How many records may wait in the partitions that one broker leads. Safe for use by several threads. */
public final class IndexBudget {
    /** The heap that a {@link Waiting} record takes with its places in the table and the queue. */
    public static final int RECORD_BYTES = 64;

    /** The least room beyond the limit for the records that are admitted side by side. */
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

    /** The waiting records divided by the limit. */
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

    /** Whether half of the memory is free, or room for a number of records. */
    boolean isWorthRefill(long records) {
        return limit - inMemory.get() >= Math.min(records, limit / 2);
    }

    Share open(String topic) {
        partitions.incrementAndGet();
        return new Share(topic);
    }

    /** The part of one partition. For one thread at a time. */
    final class Share {
        private final String topic;
        private long ownInMemory;
        private long ownElsewhere;

        private Share(String topic) {
            this.topic = topic;
        }

        /** Notes the records in the index, and the records that will enter the index later. */
        void set(long indexed, long notIndexed) {
            inMemory.addAndGet(indexed - ownInMemory);
            waiting.add(topic, indexed + notIndexed - ownInMemory - ownElsewhere);
            ownInMemory = indexed;
            ownElsewhere = notIndexed;
        }

        /** Whether the partition must drop records, as when the broker has inherited the partitions of another broker. */
        boolean isExceeded() {
            long most = limit + margin();
            return inMemory.get() > most && ownInMemory > most / partitions.get();
        }

        void close() {
            set(0, 0);
            partitions.decrementAndGet();
        }
    }
}
