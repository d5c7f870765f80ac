package io.gokafka.api.request;

import io.gokafka.api.BrokerId;
import java.util.List;
import java.util.Optional;

/**
 * Moves a partition to other brokers. The response does not wait for the move to finish; {@link ListReassignments} shows whether it is
 * still in progress.
 *
 * @param topic the topic
 * @param partition the partition
 * @param replicas the target replicas, preferred leader first; empty to cancel the move in progress ({@code NO_REASSIGNMENT} if there is
 *     none)
 */
public record ReassignPartition(String topic, int partition, Optional<List<BrokerId>> replicas)
        implements Request<ReassignPartition.Result> {
    public ReassignPartition {
        replicas = replicas.map(List::copyOf);
    }

    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /** The reassignment has been committed. */
    public record Result() implements Response {}
}
