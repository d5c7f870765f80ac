package io.gokafka.broker.partition;

import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * The offset after the last committed entry that this replica knows of, and those who wait for it to move. It never goes back.
 *
 * <p>Threading: one thread advances it, any thread reads and waits. Waking is cheap: it happens on the group's thread.
 */
public final class HighWatermark {
    private volatile long offset;
    private final Set<Runnable> waiting = ConcurrentHashMap.newKeySet();
    private final Queue<Runnable> calls = new ConcurrentLinkedQueue<>();

    /** The offset now. */
    public long offset() {
        return offset;
    }

    /** As {@link #call}, for fetches: thousands may wait, so they are removed in constant time and run in no order. */
    void add(Runnable watcher) {
        waiting.add(watcher);
    }

    void remove(Runnable watcher) {
        waiting.remove(watcher);
    }

    /** Registers a short call at every commit and at what else may matter, until {@link #forget}. */
    public void call(Runnable call) {
        calls.add(call);
    }

    /** Ends the calls. */
    public void forget(Runnable call) {
        calls.remove(call);
    }

    /** Moves it, and leaves it to the caller to {@link #wakeAll}. */
    void move(long newOffset) {
        offset = Math.max(offset, newOffset);
    }

    /** Wakes those who wait, so that they look at what else may have changed. */
    void wakeAll() {
        if (!waiting.isEmpty()) {
            waiting.forEach(Runnable::run);
        }
        calls.forEach(Runnable::run);
    }
}
