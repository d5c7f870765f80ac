package io.gokafka.raft.builtin;

import java.time.Duration;

/**
 * A cancellable one-shot timer whose task runs on the group's thread. A cancelled task does not wake the group, which matters because most
 * election timeouts are obsolete by the time they fire.
 *
 * <p>Confined to the group's thread.
 */
final class Alarm {
    private static final long NONE = 0;

    private final GroupContext context;
    private long lastNumber = NONE;

    /** The number of the pending task. The timer's thread reads this field too. */
    private volatile long wanted = NONE;

    Alarm(GroupContext context) {
        this.context = context;
    }

    /** Schedules a task, unless a task is pending already. */
    void set(Duration delay, Runnable task) {
        if (isSet()) {
            return;
        }
        long number = ++lastNumber;
        wanted = number;
        context.afterIf(delay, () -> wanted == number, () -> ring(number, task));
    }

    private void ring(long number, Runnable task) {
        if (wanted == number) {
            wanted = NONE;
            task.run();
        }
    }

    boolean isSet() {
        return wanted != NONE;
    }

    void cancel() {
        wanted = NONE;
    }
}
