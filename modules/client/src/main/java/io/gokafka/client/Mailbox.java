package io.gokafka.client;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/** A task queue for one thread. Every task is either rejected or taken, even during closing. Any thread may post, and one thread takes. */
final class Mailbox {
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition posted = lock.newCondition();
    private List<Runnable> tasks = new ArrayList<>();
    private boolean isClosed;

    /** Returns false when the mailbox is closed. */
    boolean post(Runnable task) {
        lock.lock();
        try {
            if (!isClosed) {
                tasks.add(task);
                posted.signal();
            }
            return !isClosed;
        } finally {
            lock.unlock();
        }
    }

    /** Takes all tasks, waiting up to the given time if there are none. */
    List<Runnable> take(long nanos) throws InterruptedException {
        lock.lock();
        try {
            long left = nanos;
            while (tasks.isEmpty() && left > 0) {
                left = posted.awaitNanos(Math.min(left, TimeUnit.DAYS.toNanos(1)));
            }
            List<Runnable> taken = tasks;
            tasks = new ArrayList<>();
            return taken;
        } finally {
            lock.unlock();
        }
    }

    /** Rejects further tasks, and returns the remaining ones. */
    List<Runnable> close() {
        lock.lock();
        try {
            isClosed = true;
            return List.copyOf(tasks);
        } finally {
            lock.unlock();
        }
    }
}
