package io.gokafka.consensus.stack;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;

/**
 * Runs DNS lookups in rounds, one round at a time and with a pause after each.
 *
 * <p><b>Threading.</b> Safe for use by several threads.
 */
final class LookUps {
    static final Duration PAUSE = Duration.ofSeconds(2);

    private final Runnable round;
    private final LongSupplier nanos;
    private final Executor executor;
    private final AtomicBoolean busy = new AtomicBoolean();
    private final CountDownLatch first = new CountDownLatch(1);
    private volatile long endedAt;

    LookUps(Runnable round, LongSupplier nanos, Executor executor) {
        this.round = round;
        this.nanos = nanos;
        this.executor = executor;
    }

    /** Starts the first round and waits until it ends or the timeout expires. */
    void first(Duration timeout) throws InterruptedException {
        begin();
        var _ = first.await(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Starts a round, unless one is running or the last one ended less than {@link #PAUSE} ago. */
    void again() {
        if (first.getCount() > 0 || nanos.getAsLong() - endedAt >= PAUSE.toNanos()) {
            begin();
        }
    }

    private void begin() {
        if (busy.compareAndSet(false, true)) {
            executor.execute(this::run);
        }
    }

    private void run() {
        try {
            round.run();
        } finally {
            endedAt = nanos.getAsLong();
            first.countDown();
            busy.set(false);
        }
    }
}
