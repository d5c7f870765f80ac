package io.gokafka.raft.builtin;

import io.gokafka.raft.replica.GroupLoop;
import java.time.Duration;

/**
 * Batches replication while no producer is waiting for commits: a follower is sent full batches at most once per 10 ms period. A single
 * batch still goes out immediately, while a stream of them needs few messages. {@link GroupLoop} rounds cannot do this, because a single
 * busy partition has only one batch per round.
 *
 * <p>Confined to the group's thread.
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

    /** Whether to defer a follower's entries because it has had some in this period. If so, the group wakes when the next period starts. */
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
