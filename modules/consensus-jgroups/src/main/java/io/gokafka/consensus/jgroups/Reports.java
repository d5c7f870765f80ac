package io.gokafka.consensus.jgroups;

import io.gokafka.api.BrokerId;
import io.gokafka.api.consensus.GroupStatus;
import io.gokafka.api.consensus.ReplicaListener;
import io.gokafka.api.consensus.Role;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Publishes a replica's role and commit index to the broker. For the group's thread, except {@link #status}. */
final class Reports {
    private final StoreLog log;
    private final ReplicaListener listener;

    /** The role last reported to the listener; null before the first report. */
    private @Nullable Role toldRole;

    /** The commit index last reported to the listener. It starts at 0 and only increases. */
    private long toldCommit;

    private volatile GroupStatus status;

    Reports(StoreLog log, ReplicaListener listener, Role role) {
        this.log = log;
        this.listener = listener;
        status = new GroupStatus(role, log.voters(), log.commitIndex(), log.highWatermark(), Map.of());
    }

    GroupStatus status() {
        return status;
    }

    void role(Role role, Map<BrokerId, Long> matchIndexes) {
        status = new GroupStatus(role, log.voters(), status.commitIndex(), status.highWatermark(), matchIndexes);
        if (!role.equals(toldRole)) {
            toldRole = role;
            listener.onRole(role);
        }
    }

    void commit() {
        long commit = log.commitIndex();
        if (commit > toldCommit) {
            toldCommit = commit;
            status = new GroupStatus(status.role(), status.voters(), commit, log.highWatermark(), status.matchIndex());
            listener.onCommit(commit, status.highWatermark());
        }
    }

    /** Marks the replica as a leaderless follower, without accessing the store or notifying the listener. */
    void ended() {
        Role role = new Role.Follower(status.role().term(), Optional.empty());
        status = new GroupStatus(role, status.voters(), status.commitIndex(), status.highWatermark(), Map.of());
    }
}
