package io.gokafka.raft.replica;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Looks again and again after what is under way, and rests when nothing is. For the group's thread. */
final class Ticker {
    private static final Duration TICK = Duration.ofMillis(200);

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
            timers.after(TICK, () -> mailbox.post(this::tick));
        }
    }

    /** Runs a task after a while. As after any task, a leader then sends what it can. */
    void once(Duration delay, Runnable task) {
        timers.after(delay, () -> mailbox.post(task));
    }

    private void tick() {
        ticking = false;
        if (work.getAsBoolean()) {
            soon();
        }
    }
}
