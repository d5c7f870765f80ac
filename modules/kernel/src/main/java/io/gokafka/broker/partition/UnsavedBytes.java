package io.gokafka.broker.partition;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts the bytes that a broker's partitions have appended since their last snapshots. A start after a crash reads those bytes again. So partitions
 * save their state earlier while the sum is large.
 *
 * <p>Threading: safe for use by several threads.
 */
public final class UnsavedBytes {
    private static final long MAX_OF_A_PARTITION = 64L << 20;
    private static final long MAX_OF_A_BROKER = 1L << 30;

    /** A snapshot costs a sync. Fewer bytes than these are not worth one. */
    private static final long MIN_OF_A_PARTITION = 8L << 20;

    /** Early snapshots add at most a sixteenth to the bytes that are written. */
    private static final int MIN_BYTES_FOR_A_BYTE_OF_STATE = 16;

    private final AtomicLong total = new AtomicLong();

    /** Creates an empty share for one partition. */
    Share share() {
        return new Share();
    }

    /** One partition's bytes. Threading: for one thread at a time. */
    final class Share {
        private long own;

        private Share() {}

        void add(int bytes) {
            own += bytes;
            total.addAndGet(bytes);
        }

        /** The partition has taken an image of its state, or is closed. */
        void clear() {
            total.addAndGet(-own);
            own = 0;
        }

        /** @param stateBytes the size of the partition's last image */
        boolean isSnapshotDue(long stateBytes) {
            return own >= MAX_OF_A_PARTITION
                    || (own >= Math.max(MIN_OF_A_PARTITION, stateBytes * MIN_BYTES_FOR_A_BYTE_OF_STATE)
                            && total.get() >= MAX_OF_A_BROKER);
        }
    }
}
