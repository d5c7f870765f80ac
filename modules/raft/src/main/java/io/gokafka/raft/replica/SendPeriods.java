package io.gokafka.raft.replica;

import java.time.Duration;

/**
 * While no producer waits for commits, a follower gets full batches once in each period of 10 ms. So a lone batch goes at once, and a stream of
 * batches goes in few messages. Rounds do not gather these batches, because a lone busy partition has one batch in each round.
 *
 * <p>For the group's thread.
 */
final class SendPeriods {
    private static final Duration PERIOD = Duration.ofMillis(10);

    /** Half of a default batch of Kafka's producers. */
    private static final int FULL_BATCH = 8 << 10;

    private final GroupContext context;
    private boolean isDue;

    SendPeriods(GroupContext context) {
        this.context = context;
    }

    /** Whether a follower was sent entries in this period already. If so, the group runs again when the next period begins. */
    boolean holds(Progress follower, long unsentBytes) {
        if (unsentBytes < FULL_BATCH || context.options().listener().waitsForCommits()) {
            return false;
        }
        long now = context.now();
        long intoPeriod = Math.floorMod(now, PERIOD.toNanos());
        boolean holds = now - follower.entriesSentAt() <= intoPeriod;
        if (holds && !isDue) {
            isDue = true;
            context.ticker().atEndOf(PERIOD, () -> isDue = false);
        }
        return holds;
    }
}
