package io.gokafka.broker.thread;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Records whether a component has been used within the last minute, so that its {@link Worker} can tick slowly on an idle broker.
 *
 * <p>Thread-safe. It serves one worker.
 */
public final class Activity {
    static final Duration RECENT = Duration.ofMinutes(1);
    private static final long PRECISION_NANOS = 1_000_000_000;

    private final LongSupplier nanos;
    private volatile long notedAt;
    private volatile Runnable onResume = () -> {};

    /** Starts out idle. The clock is like {@link System#nanoTime}. */
    public Activity(LongSupplier nanos) {
        this.nanos = nanos;
        this.notedAt = nanos.getAsLong() - RECENT.toNanos();
    }

    /** Records a use, and wakes the worker if it was the first in a while. Cheap enough for every request. */
    public void note() {
        long now = nanos.getAsLong();
        long since = now - notedAt;
        if (since >= PRECISION_NANOS) {
            notedAt = now;
            if (since >= RECENT.toNanos()) {
                onResume.run();
            }
        }
    }

    boolean isRecent() {
        return nanos.getAsLong() - notedAt < RECENT.toNanos();
    }

    void onResume(Runnable wake) {
        onResume = wake;
    }
}
