package io.gokafka.raft.builtin;

import io.gokafka.raft.replica.Mailbox;
import io.gokafka.raft.replica.Timers;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Runs a periodic tick while work is pending, and no timer otherwise. Confined to the group's thread. */
final class Ticker {
    private static final Duration TICK = Duration.ofMillis(200);

    /** Ticks fire up to this much early, so that those of many groups share a round. */
    private static final Duration STEP = Duration.ofMillis(100);

    private final Timers timers;
    private final Mailbox mailbox;
    private final BooleanSupplier work;
    private boolean ticking;

    /** @param work drives retries and timeouts; returns whether work is still pending */
    Ticker(Timers timers, Mailbox mailbox, BooleanSupplier work) {
        this.timers = timers;
        this.mailbox = mailbox;
        this.work = work;
    }

    /** Schedules a tick, unless one is scheduled. */
    void soon() {
        if (!ticking) {
            ticking = true;
            timers.after(TICK.minusNanos(sinceStartOf(STEP)), () -> mailbox.post(this::tick));
        }
    }

    /** Runs a task at the end of the current period. Periods are aligned across a broker's groups. */
    void atEndOf(Duration period, Runnable task) {
        timers.after(period.minusNanos(sinceStartOf(period)), () -> mailbox.post(task));
    }

    private long sinceStartOf(Duration period) {
        return Math.floorMod(timers.nanos(), period.toNanos());
    }

    private void tick() {
        ticking = false;
        if (work.getAsBoolean()) {
            soon();
        }
    }
}
