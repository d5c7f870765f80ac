package io.gokafka.raft.replica;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Looks again and again after what is under way, and rests when nothing is. For the group's thread. */
final class Ticker {
    private static final Duration TICK = Duration.ofMillis(200);

    /** Ticks come up to this much early, so that the ticks of many groups share a round. */
    private static final Duration STEP = Duration.ofMillis(100);

    private final Timers timers;
    private final Mailbox mailbox;
    private final BooleanSupplier work;
    private boolean ticking;

    /**
     * Rests at first.
     *
     * @param work goes on with what is under way; says whether there is something
     */
    Ticker(Timers timers, Mailbox mailbox, BooleanSupplier work) {
        this.timers = timers;
        this.mailbox = mailbox;
        this.work = work;
    }

    /** Something waits for an answer: looks after it soon. */
    void soon() {
        if (!ticking) {
            ticking = true;
            timers.after(TICK.minusNanos(sinceStartOf(STEP)), () -> mailbox.post(this::tick));
        }
    }

    /** Runs a task at the end of the present period. All groups of a broker have the same periods. */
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
