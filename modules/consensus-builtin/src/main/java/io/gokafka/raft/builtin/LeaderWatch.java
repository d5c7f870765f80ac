package io.gokafka.raft.builtin;

import io.gokafka.api.BrokerId;
import io.gokafka.raft.message.RaftMessage;
import java.time.Duration;
import java.util.Optional;

/**
 * The periodic checks that even idle groups need: detecting a silent leader, and returning leadership to the preferred replica. Confined to
 * the group's thread.
 */
final class LeaderWatch {
    private static final Duration READY_POLL = Duration.ofMillis(20);

    private final GroupContext context;
    private final RoleChanges roles;
    private final PlannedChanges plannedChanges;
    private long heardOfLeaderAt;

    /** When the preferred replica was first seen to be ready, in nanoseconds; {@code Long.MAX_VALUE} while the delay is not running. */
    private long preferredSince = Long.MAX_VALUE;

    /**
     * The commit index at the previous {@link #rebalance} call. The preferred replica is keeping up if it has reached it by the next call.
     */
    private long commitSeen;

    /** Whether a transfer is scheduled but has not started yet. */
    private boolean awaitsTurn;

    LeaderWatch(GroupContext context, RoleChanges roles, PlannedChanges plannedChanges) {
        this.context = context;
        this.roles = roles;
        this.plannedChanges = plannedChanges;
        heard();
    }

    /** Records that a message from the leader has arrived. */
    void heard() {
        heardOfLeaderAt = context.now();
    }

    /** Asks a leader that has been quiet for {@code silence} whether it still leads, and treats it as gone after three times as long. */
    void checkLeader(Duration silence) {
        long silent = context.now() - heardOfLeaderAt;
        Optional<BrokerId> leader = context.termState().leader();
        if (roles.leads() || leader.isEmpty() || silent < silence.toNanos()) {
            return;
        }
        if (silent > 3 * silence.toNanos()) {
            roles.leaderGone(leader.get());
        } else {
            context.transport()
                    .send(
                            leader.get(),
                            new RaftMessage.LeaderQuery(context.termState().term()));
        }
    }

    /** Transfers leadership to the preferred replica once that replica has been ready for {@code delay}. */
    void rebalance(Duration delay) {
        long goal = commitSeen;
        commitSeen = context.logState().commit();
        if (awaitsTurn || !mayHandBack(goal)) {
            preferredSince = Long.MAX_VALUE;
        } else if (preferredSince == Long.MAX_VALUE) {
            preferredSince = context.now();
        } else if (context.now() - preferredSince >= delay.toNanos()) {
            preferredSince = Long.MAX_VALUE;
            awaitsTurn = true;
            Duration turn = context.options().health().handBackTurn();
            if (turn.isZero()) {
                handBack(goal);
            } else {
                context.after(turn, () -> handBack(goal));
            }
        }
    }

    private void handBack(long goal) {
        awaitsTurn = false;
        if (!mayHandBack(goal)) {
            return;
        }
        if (!context.options().listener().isReadyToHandBack()) {
            awaitsTurn = true;
            context.after(READY_POLL, () -> handBack(goal));
        } else {
            BrokerId preferred = context.logState().voters().getFirst();
            plannedChanges.transfer(preferred, context.options().health().watchHandBack(preferred));
        }
    }

    private boolean mayHandBack(long goal) {
        LeaderState leading = roles.leading();
        BrokerId preferred = context.logState().voters().getFirst();
        Progress progress = leading == null ? null : leading.progressOf(preferred);
        return progress != null
                && isReady(progress, goal)
                && context.options().listener().isFitToLead(preferred)
                && context.options().health().mayHandBackTo(preferred);
    }

    /** The replica must be keeping up. One with a full disk would never take over, and the transfer would stall all writes. */
    private static boolean isReady(Progress preferred, long goal) {
        return preferred.voting() && preferred.mode() == Progress.Mode.STREAM && preferred.match() >= goal;
    }
}
