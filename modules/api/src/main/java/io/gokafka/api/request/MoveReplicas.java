package io.gokafka.api.request;

import io.gokafka.api.BrokerId;
import java.util.List;
import java.util.Optional;

/**
 * Moves a whole topic, or all of a broker's replicas, keeping each partition's replication factor. The cluster starts either all of the
 * moves or none. The response does not wait for them to finish; {@link ListReassignments} shows which are still in progress. Fails with
 * {@code INVALID_REPLICA_ASSIGNMENT} if a partition has too few eligible brokers.
 *
 * @param topic empty for all topics, including internal ones, which requires {@code from}
 * @param from the broker to move replicas off; empty to spread the whole topic evenly over {@code to}
 * @param to the brokers that may receive replicas; empty for all live brokers, which requires {@code from}
 * @param validateOnly whether to return the planned moves without starting them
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

    /** The moves that were started, or would be. Unchanged partitions are omitted. */
    public record Result(List<PlannedMove> moves) implements Response {
        public Result {
            moves = List.copyOf(moves);
        }
    }
}
