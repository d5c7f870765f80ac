package io.gokafka.broker.compaction;

import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Limits the bytes a second that compaction reads and writes, so that producers and consumers keep their share of the disk.
 *
 * <p>Threading: for one thread.
 */
public final class CompactionRate {
    /** The longest pause without a look at the stop signal. Also the most idle time that later bytes can use. */
    private static final long STEP_NANOS = 50_000_000;

    private final long bytesPerSecond;
    private final LongSupplier nanos;
    private final LongConsumer pause;

    /** When the bytes so far will have had their time. */
    private long paidAt;

    CompactionRate(long bytesPerSecond, LongSupplier nanos, LongConsumer pause) {
        this.bytesPerSecond = bytesPerSecond;
        this.nanos = nanos;
        this.pause = pause;
        this.paidAt = nanos.getAsLong() - STEP_NANOS;
    }

    /** A limit of 1 or more bytes a second. */
    public static CompactionRate of(long bytesPerSecond) {
        return new CompactionRate(bytesPerSecond, System::nanoTime, LockSupport::parkNanos);
    }

    /** Never waits. */
    public static CompactionRate unlimited() {
        return of(Long.MAX_VALUE);
    }

    /** Counts bytes, and waits until the rate allows those bytes, or until the compaction is stopped. */
    void take(long bytes, BooleanSupplier stopped) {
        long now = nanos.getAsLong();
        paidAt = now + Math.max(paidAt - now, -STEP_NANOS) + (long) (bytes * 1e9 / bytesPerSecond);
        while (paidAt - now > 0 && !stopped.getAsBoolean()) {
            pause.accept(STEP_NANOS);
            now = nanos.getAsLong();
        }
    }
}
