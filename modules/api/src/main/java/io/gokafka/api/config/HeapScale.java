package io.gokafka.api.config;

import io.gokafka.api.stability.Internal;

/**
 * Scales limits chosen for the default 512 MiB heap to another heap size. Below the default they shrink faster than the heap, because a
 * broker needs its first 64 MiB regardless of load.
 *
 * @param heapBytes the maximum heap size
 */
@Internal
public record HeapScale(long heapBytes) {
    /** The scale of this process. */
    public static final HeapScale HEAP = new HeapScale(Runtime.getRuntime().maxMemory());

    private static final long DEFAULT_HEAP = 512L << 20;
    private static final long BASE = 64L << 20;
    private static final double MIN_FACTOR = 1.0 / 16;

    /** Scales a number of bytes or items chosen for the default heap. The result is between 1 and {@link Integer#MAX_VALUE}. */
    public int scale(long atDefaultHeap) {
        double factor = heapBytes >= DEFAULT_HEAP
                ? (double) heapBytes / DEFAULT_HEAP
                : Math.max(MIN_FACTOR, (double) (heapBytes - BASE) / (DEFAULT_HEAP - BASE));
        return Math.clamp((long) (atDefaultHeap * factor), 1, Integer.MAX_VALUE);
    }

    /** Like {@link #scale}, for a limit that does not grow with a larger heap. */
    public int shrink(int atDefaultHeap) {
        return Math.min(atDefaultHeap, scale(atDefaultHeap));
    }
}
