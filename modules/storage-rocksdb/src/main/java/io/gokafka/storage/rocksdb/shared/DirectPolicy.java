package io.gokafka.storage.rocksdb.shared;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;

/**
 * Decides from the recent load whether the next file is written with direct I/O. That saves CPU time when a lot is written in large
 * rounds. It gains nothing for small rounds, and it would send readers that have fallen behind the {@link TailBuffer} to the disk.
 *
 * <p>Thread-safe.
 */
final class DirectPolicy implements DirectWrites.Policy {
    static final long MIN_BYTES_PER_SECOND = 16L << 20;
    static final long MIN_ROUND_BYTES = 16L << 10;

    /** A consumer reads from the leader, so with three replicas, one that lags reads a third of what a broker writes. */
    private static final int WRITTEN_PER_LAGGING_BYTE = 6;

    /** After this long without load, the active file is completed early, so that the cache's memory is returned. */
    static final Duration LINGER = Duration.ofSeconds(10);

    private static final long MIN_WINDOW_MILLIS = 250;

    private final LongSupplier millis;
    private final LongAdder lagging = new LongAdder();

    // Guarded by this.
    private long windowStart;
    private long bytes;
    private long rounds;
    private long loadedAt;
    private boolean isWanted;

    /** @param millis a monotonic clock */
    DirectPolicy(LongSupplier millis) {
        this.millis = millis;
        this.windowStart = millis.getAsLong();
        this.loadedAt = windowStart;
    }

    /** The power-cut test cannot reach the necessary load on its simulated disks, so it asks for {@link #mostly}. */
    static DirectWrites.Policy create() {
        return Boolean.getBoolean("gokafka.test.mostly-direct")
                ? mostly()
                : new DirectPolicy(() -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
    }

    /** For tests: wants direct I/O three times in four, whatever the load. */
    static DirectWrites.Policy mostly() {
        AtomicInteger calls = new AtomicInteger();
        return () -> calls.incrementAndGet() % 4 != 0;
    }

    @Override
    public synchronized void noteRound(long roundBytes) {
        bytes += roundBytes;
        rounds++;
    }

    @Override
    public void noteLaggingRead(long readBytes) {
        lagging.add(readBytes);
    }

    @Override
    public synchronized boolean isWanted() {
        long now = millis.getAsLong();
        if (now - windowStart >= MIN_WINDOW_MILLIS) {
            boolean isLoaded =
                    bytes * 1000 >= MIN_BYTES_PER_SECOND * (now - windowStart) && bytes >= MIN_ROUND_BYTES * rounds;
            isWanted = lagging.sumThenReset() * WRITTEN_PER_LAGGING_BYTE < bytes && isLoaded;
            loadedAt = isLoaded ? now : loadedAt;
            windowStart = now;
            bytes = 0;
            rounds = 0;
        }
        return isWanted;
    }

    @Override
    public synchronized boolean isOver() {
        return !isWanted() && millis.getAsLong() - loadedAt >= LINGER.toMillis();
    }
}
