package io.gokafka.search;

import io.gokafka.raft.replica.Timers;
import io.gokafka.tck.storage.Batches;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A clock that stands still, and two timeouts that come when the search says so. The other timers only start elections or ask for the leader. */
final class BuiltinTimers implements Timers {
    /** No other timer has this delay, so the delay identifies the task. */
    static final Duration VOTE_TIMEOUT = Duration.ofHours(1);

    private static final Duration TICK = Duration.ofMillis(200);
    /** Longer than a leader waits for any answer, and than a new group waits for its voters. */
    private static final Duration LONG_WAIT = Duration.ofSeconds(5);

    private Runnable voteTimeout = () -> {};
    private @Nullable Runnable tick;
    private long now;

    void passLongWait() {
        now += LONG_WAIT.toNanos();
    }

    void timeOutVote() {
        voteTimeout.run();
    }

    void timeOutAppends() {
        passLongWait();
        Objects.requireNonNull(tick, "the leader has set no timer with the delay of a tick")
                .run();
    }

    @Override
    public long nanos() {
        return now;
    }

    @Override
    public long wallMillis() {
        return Batches.TIME;
    }

    @Override
    public void after(Duration delay, Runnable task) {
        if (delay.equals(VOTE_TIMEOUT)) {
            voteTimeout = task;
        } else if (delay.equals(TICK)) {
            tick = task;
        }
    }
}
