package io.gokafka.broker.hosting;

import io.gokafka.api.consensus.Role;
import io.gokafka.broker.metadata.ClusterImage;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * The last leader that one of this broker's replicas has known, and when the replica's role changed.
 *
 * <p>Threading: safe for use by several threads. A reader may see a replica's new role before this history does. Such a change counts as just made.
 */
public final class LeaderHistory {
    private final LongSupplier nanos;
    private Optional<ClusterImage.Leader> last = Optional.empty();
    private boolean knowsLeader;
    private long leaderLostAt;
    private boolean leads;
    private long leadChangedAt;
    private long lastTermLed;
    private boolean hasResigned;

    LeaderHistory(LongSupplier nanos) {
        this.nanos = nanos;
        leaderLostAt = nanos.getAsLong();
        leadChangedAt = leaderLostAt;
    }

    synchronized void onRole(Role role, boolean isHandingOver) {
        if (role.leader().isPresent()) {
            last = Optional.of(new ClusterImage.Leader(role.leader().get(), role.term()));
            hasResigned = false;
        } else if (knowsLeader) {
            hasResigned = leads && !isHandingOver && role instanceof Role.Follower && role.term() == lastTermLed;
            leaderLostAt = nanos.getAsLong();
        }
        knowsLeader = role.leader().isPresent();
        if (leads != (role instanceof Role.Leader)) {
            leads = !leads;
            leadChangedAt = nanos.getAsLong();
        }
        if (leads) {
            lastTermLed = role.term();
        }
    }

    /** The present leader, or else the leader before. */
    public synchronized Optional<ClusterImage.Leader> last() {
        return last;
    }

    /** The last term in which this replica has led since it was opened; 0 when there is none. */
    public synchronized long lastTermLed() {
        return lastTermLed;
    }

    /** Whether the replica has stepped down without a handover, and knows no leader since. A handover was asked for, begins a term, or leaves the voters. */
    public synchronized boolean hasResigned() {
        return hasResigned;
    }

    /** How long the replica has known no leader. */
    public synchronized Duration withoutLeader() {
        return knowsLeader ? Duration.ZERO : Duration.ofNanos(nanos.getAsLong() - leaderLostAt);
    }

    /** How long ago the replica began or ceased to lead. */
    public synchronized Duration sinceLeadChanged(Role now) {
        return leads == (now instanceof Role.Leader)
                ? Duration.ofNanos(nanos.getAsLong() - leadChangedAt)
                : Duration.ZERO;
    }
}
