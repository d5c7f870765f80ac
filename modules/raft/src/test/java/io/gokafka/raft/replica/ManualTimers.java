package io.gokafka.raft.replica;

import java.time.Duration;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;

/** A clock that only the test advances. */
final class ManualTimers implements Timers {
    private record Task(long due, long order, Runnable action) {}

    private final Queue<Task> tasks =
            new PriorityQueue<>(Comparator.comparingLong(Task::due).thenComparingLong(Task::order));
    private long now;
    private long scheduled;

    /** Advances the clock, and runs the tasks that become due. */
    void pass(Duration time) {
        long until = now + time.toNanos();
        while (!tasks.isEmpty() && tasks.element().due() <= until) {
            Task next = tasks.remove();
            now = next.due();
            next.action().run();
        }
        now = until;
    }

    @Override
    public long nanos() {
        return now;
    }

    @Override
    public long wallMillis() {
        return Duration.ofNanos(now).toMillis();
    }

    @Override
    public void after(Duration delay, Runnable task) {
        tasks.add(new Task(now + delay.toNanos(), scheduled++, task));
    }
}
