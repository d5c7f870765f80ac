package io.gokafka.api.request;

import io.gokafka.api.BrokerId;
import java.util.List;
import java.util.Optional;

/**
 * Moves a whole topic, or the replicas of a whole broker. Each partition keeps its number of replicas. The cluster begins all moves or none.
 * Answered when that is decided; {@link ListReassignments} tells what is still under way. Fails with {@code INVALID_REPLICA_ASSIGNMENT} when a
 * partition has too few brokers to go to.
 *
 * @param topic empty for all topics, internal ones too; that needs {@code from}
 * @param from the broker whose replicas are moved away; empty to spread the whole topic evenly over {@code to}
 * @param to the brokers that may get replicas; empty for all that are up, which needs {@code from}
 * @param validateOnly only say what would be moved
 */
public record MoveReplicas(Optional<String> topic, Optional<BrokerId> from, List<BrokerId> to, boolean validateOnly)
        implements Request<MoveReplicas.Result> {
    public MoveReplicas {
        to = List.copyOf(to);
    }

    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /** The moves that have begun, or would. Partitions that stay as they are do not appear. */
    public record Result(List<PlannedMove> moves) implements Response {
        public Result {
            moves = List.copyOf(moves);
        }
    }
}
