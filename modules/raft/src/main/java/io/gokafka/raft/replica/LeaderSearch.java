package io.gokafka.raft.replica;

import io.gokafka.api.BrokerId;
import io.gokafka.raft.message.RaftMessage;
import java.time.Duration;

/** Asks others for a leader that the group may have already. For the group's thread. */
final class LeaderSearch {
    private static final Duration ASK_AROUND = Duration.ofSeconds(5);

    private final GroupContext context;
    private final RoleChanges roles;
    private final Alarm nextAskAround;

    LeaderSearch(GroupContext context, RoleChanges roles) {
        this.context = context;
        this.roles = roles;
        this.nextAskAround = new Alarm(context);
    }

    /** Asks a replica that is said to lead for the log. */
    void askLeader(BrokerId leader) {
        if (roles.liveLeader().isEmpty() && !leader.equals(context.self())) {
            context.transport()
                    .send(
                            leader,
                            new RaftMessage.LeaderQuery(context.termState().term()));
        }
    }

    /**
     * Who misses a leader for long asks brokers that its log knows nothing of: the group may have been moved to them while this replica was away, and
     * nobody there remembers it.
     */
    void askAroundLater() {
        nextAskAround.set(ASK_AROUND, this::askAround);
    }

    private void askAround() {
        if (!roles.leads() && roles.liveLeader().isEmpty()) {
            context.transport().reachable().forEach(this::askLeader);
            askAroundLater();
        }
    }

    /** Asks all replicas in reach. */
    void askEveryone() {
        context.peers().others().forEach(this::askLeader);
    }

    /** Stops asking around. */
    void cancel() {
        nextAskAround.cancel();
    }
}
