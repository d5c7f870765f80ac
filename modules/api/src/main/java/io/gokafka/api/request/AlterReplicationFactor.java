package io.gokafka.api.request;

import java.util.List;

/**
 * Sets the replication factor of every partition of a topic. The cluster chooses the brokers and starts either all of the moves or none.
 * The response does not wait for them to finish; {@link ListReassignments} shows which are still in progress. Fails with {@code
 * INVALID_REPLICATION_FACTOR} if too few brokers are up.
 *
 * @param replicationFactor 1 or more
 * @param validateOnly whether to return the planned moves without starting them
 */
public record AlterReplicationFactor(String topic, int replicationFactor, boolean validateOnly)
        implements Request<AlterReplicationFactor.Result> {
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
