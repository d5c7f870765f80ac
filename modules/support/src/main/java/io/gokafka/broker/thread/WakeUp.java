package io.gokafka.broker.thread;

import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;

/**
 * Lets a thread wait for a change. A wake-up that comes before the wait is not lost.
 *
 * <p>Threading: the thread that created this object waits; any thread may wake it.
 */
public final class WakeUp {
    private final Thread waiter = Thread.currentThread();
    private volatile boolean woken;

    /** Ends the current or next wait. */
    public void wake() {
        if (!woken) {
            woken = true;
            LockSupport.unpark(waiter);
        }
    }

    /** Forgets earlier wake-ups. Call this first, then check the state, then wait. */
    public void reset() {
        woken = false;
    }

    /** Waits until woken or until {@link System#nanoTime} reaches a deadline. Returns false on a timeout. */
    public boolean await(long deadlineNanos) throws InterruptedException {
        if (woken) {
            return true;
        }
        Future<?> end = TimeOuts.in(deadlineNanos - System.nanoTime(), () -> LockSupport.unpark(waiter));
        try {
            while (!woken && deadlineNanos - System.nanoTime() > 0) {
                LockSupport.park(this);
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                }
            }
            return woken;
        } finally {
            end.cancel(false);
        }
    }
}
