package io.gokafka.api.request;

import io.gokafka.api.BrokerId;
import io.gokafka.api.TopicPartition;
import java.util.List;

/**
 * A move that the cluster has chosen for a partition.
 *
 * @param from the partition's current replicas, or the target of a move in progress
 * @param to the partition's replicas after the move, the preferred leader first
 */
public record PlannedMove(TopicPartition partition, List<BrokerId> from, List<BrokerId> to) {
    public PlannedMove {
        from = List.copyOf(from);
        to = List.copyOf(to);
    }
}
