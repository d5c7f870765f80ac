package io.gokafka.api.request;

import java.util.List;

/**
 * Gives each partition of a topic the same number of replicas. The cluster chooses the brokers, and begins all moves or none. Answered when
 * that is decided; {@link ListReassignments} tells what is still under way. Fails with {@code INVALID_REPLICATION_FACTOR} when too few brokers
 * are up.
 *
 * @param replicationFactor 1 or more
 * @param validateOnly only say what would be moved
 */
public record AlterReplicationFactor(String topic, int replicationFactor, boolean validateOnly)
        implements Request<AlterReplicationFactor.Result> {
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
