package io.gokafka.broker.feature.schedule.index;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** How many records may wait in the partitions that one broker leads. Safe for use by several threads. */
public final class IndexBudget {
    /** The heap that a {@link Waiting} record takes with its places in the table and the queue. */
    public static final int RECORD_BYTES = 64;

    /** The least room beyond the limit for the records that are admitted side by side. */
    private static final int MIN_MARGIN = 200;

    private final long limit;
    private final AtomicLong inMemory = new AtomicLong();
    private final AtomicLong elsewhere = new AtomicLong();
    private final AtomicInteger partitions = new AtomicInteger();

    /** A budget for a number of records. */
    public IndexBudget(long limit) {
        this.limit = limit;
    }

    /** The waiting records divided by the limit. */
    public double usedRatio() {
        return (double) (inMemory.get() + elsewhere.get()) / limit;
    }

    boolean admits(long newKeys) {
        return inMemory.get() + elsewhere.get() + newKeys <= limit;
    }

    boolean admitsInMargin(long newKeys) {
        return admits(newKeys - margin());
    }

    private long margin() {
        return Math.max(MIN_MARGIN, limit / 8);
    }

    /** Whether half of the memory is free, or room for a number of records. */
    boolean isWorthRefill(long records) {
        return limit - inMemory.get() >= Math.min(records, limit / 2);
    }

    Share open() {
        partitions.incrementAndGet();
        return new Share();
    }

    /** The part of one partition. For one thread at a time. */
    final class Share {
        private long ownInMemory;
        private long ownElsewhere;

        /** Notes the records in the index, and the records that will enter the index later. */
        void set(long indexed, long notIndexed) {
            inMemory.addAndGet(indexed - ownInMemory);
            elsewhere.addAndGet(notIndexed - ownElsewhere);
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
