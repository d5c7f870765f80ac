package io.gokafka.broker.partition;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Bounds the tables that all partitions of a broker keep in memory: aborted transactions and idempotent producers. Every replica counts. A follower
 * must accept its leader's entries, so only leaders refuse batches that would grow a table.
 *
 * <p>Threading: safe for use by several threads.
 */
public final class TableBudget {
    /** An aborted transaction takes 32 bytes in a snapshot. The snapshots of all partitions together may take an eighth of the heap. */
    private static final int HEAP_FOR_AN_ABORTED = 8 * 32;

    /** A producer takes 190 to 370 bytes, by the number of its batches. */
    private static final int HEAP_FOR_A_PRODUCER = 700;

    /** A partition with more than {@code 1 / LARGE_PART} of the broker's limit of aborted transactions is refused before the others. */
    private static final int LARGE_PART = 256;

    private final long mostAborted;
    private final long mostProducers;
    private final AtomicLong aborted = new AtomicLong();
    private final AtomicLong producers = new AtomicLong();

    TableBudget(long mostAborted, long mostProducers) {
        this.mostAborted = mostAborted;
        this.mostProducers = mostProducers;
    }

    /** The budget for a heap of this many bytes. */
    public static TableBudget ofHeap(long bytes) {
        return new TableBudget(bytes / HEAP_FOR_AN_ABORTED, bytes / HEAP_FOR_A_PRODUCER);
    }

    /** A budget without a limit for the broker. Each partition's own limits still hold. */
    public static TableBudget unbounded() {
        return ofHeap(Long.MAX_VALUE);
    }

    /** Creates an empty share for one partition. */
    Share share() {
        return new Share();
    }

    /** One partition's use of the budget. */
    final class Share implements AutoCloseable {
        private volatile int ownAborted;
        private int ownProducers;
        private boolean isClosed;

        private Share() {}

        /** Notes the present sizes of the partition's tables. */
        synchronized void set(int abortedNow, int producersNow) {
            if (!isClosed && (abortedNow != ownAborted || producersNow != ownProducers)) {
                aborted.addAndGet((long) abortedNow - ownAborted);
                producers.addAndGet((long) producersNow - ownProducers);
                ownAborted = abortedNow;
                ownProducers = producersNow;
            }
        }

        /** Whether a transaction may begin. Any transaction may add an aborted transaction to the table. */
        boolean hasRoomForTransaction() {
            boolean isLarge = ownAborted > mostAborted / LARGE_PART;
            return ownAborted < TransactionTable.MOST_ABORTED
                    && aborted.get() < (isLarge ? mostAborted - mostAborted / 4 : mostAborted);
        }

        /** Whether the partition should get rid of its aborted transactions soon: half of its room, or of the broker's, is used. */
        boolean isShortOfRoomForAborted() {
            return ownAborted >= TransactionTable.MOST_ABORTED / 2
                    || (ownAborted > 0 && aborted.get() >= mostAborted / 2);
        }

        /** Whether a producer that the partition does not know may write to it. */
        boolean hasRoomForProducer() {
            return producers.get() < mostProducers;
        }

        /** Whether silent producers should be forgotten early: half of the broker's room is used. */
        boolean isShortOfRoomForProducers() {
            return producers.get() >= mostProducers / 2;
        }

        /** Says why no transaction may begin, and what helps. */
        String whyNoTransaction() {
            return "it remembers " + ownAborted + " aborted transactions of at most " + TransactionTable.MOST_ABORTED
                    + ", and its broker " + aborted.get() + " of at most " + mostAborted
                    + ". They are forgotten when their records are deleted or compacted; a larger GOKAFKA_HEAP lets the"
                    + " broker remember more";
        }

        /** Says why no producer may begin, and what helps. */
        String whyNoProducer() {
            return "its broker remembers " + producers.get() + " producers in all partitions, of at most "
                    + mostProducers + ". Silent ones are forgotten soon; use fewer producers, or a larger GOKAFKA_HEAP";
        }

        /** The partition is closed, and its tables count no more. */
        @Override
        public synchronized void close() {
            set(0, 0);
            isClosed = true;
        }
    }
}
