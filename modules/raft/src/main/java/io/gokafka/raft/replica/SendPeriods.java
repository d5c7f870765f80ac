package io.gokafka.raft.replica;

import java.time.Duration;

/**
 * Lets a follower be sent entries once in each period of 10 ms. So a lone batch goes at once, and a stream of them in few messages. All
 * groups of a broker have the same periods: their messages share packets, and the follower's syncs.
 *
 * <p>For the group's thread.
 */
final class SendPeriods {
    private static final long PERIOD_NANOS = Duration.ofMillis(10).toNanos();

    private final GroupContext context;
    private boolean isDue;

    SendPeriods(GroupContext context) {
        this.context = context;
    }

    /** Whether a follower has had its turn; if so, the group runs again when the next period begins. */
    boolean holds(Progress follower) {
        long now = context.now();
        long intoPeriod = Math.floorMod(now, PERIOD_NANOS);
        boolean holds = now - follower.entriesSentAt() <= intoPeriod;
        if (holds && !isDue) {
            isDue = true;
            context.ticker().once(Duration.ofNanos(PERIOD_NANOS - intoPeriod), () -> isDue = false);
        }
        return holds;
    }
}
