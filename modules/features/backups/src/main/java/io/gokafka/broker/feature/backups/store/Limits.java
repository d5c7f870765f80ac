package io.gokafka.broker.feature.backups.store;

/**
 * What backups may take of a broker's heap.
 *
 * @param transfers how many partitions are uploaded or verified at once
 * @param transferBytes the memory for the objects of logs
 */
public record Limits(int transfers, int transferBytes, int maxPointBytes) {
    /** How many calls without records run side by side. */
    public static final int SMALL_CALLS = 8;

    /** The limits for a heap of this many bytes. */
    public static Limits ofHeap(long bytes) {
        return new Limits(
                Math.clamp(bytes / (64 << 20), 2, 8),
                Math.clamp(bytes / 5, 16 << 20, 256 << 20),
                Math.clamp(bytes / 12, 16 << 20, 1 << 30));
    }
}
