package io.gokafka.broker.feature.backups.store;

/**
 * Limits on the heap that backups use.
 *
 * @param transfers the number of partitions uploaded or verified concurrently
 * @param transferBytes the memory budget for log objects
 */
public record Limits(int transfers, int transferBytes, int maxManifestBytes) {
    /** The concurrency for calls that transfer no records. */
    public static final int SMALL_CALLS = 8;

    /** The limits for a heap of this many bytes. */
    public static Limits ofHeap(long bytes) {
        return new Limits(
                Math.clamp(bytes / (64 << 20), 2, 8),
                Math.clamp(bytes / 5, 16 << 20, 256 << 20),
                Math.clamp(bytes / 12, 16 << 20, 1 << 30));
    }
}
