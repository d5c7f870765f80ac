package io.gokafka.api.request;

import io.gokafka.api.BrokerId;
import io.gokafka.api.TopicPartition;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Lists partitions that are being moved.
 *
 * @param partitions the partitions to check; empty for all
 */
public record ListReassignments(Optional<Set<TopicPartition>> partitions) implements Request<ListReassignments.Result> {
    public ListReassignments {
        partitions = partitions.map(Copies::of);
    }

    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /** The moves in progress. */
    public record Result(List<Reassignment> reassignments) implements Response {
        public Result {
            reassignments = List.copyOf(reassignments);
        }
    }

    /**
     * A partition that is being moved.
     *
     * @param topic the topic
     * @param partition the partition
     * @param replicas all replicas, old and new
     * @param adding the replicas being added
     * @param removing the replicas being removed
     */
    public record Reassignment(
            String topic, int partition, List<BrokerId> replicas, List<BrokerId> adding, List<BrokerId> removing) {
        public Reassignment {
            replicas = List.copyOf(replicas);
            adding = List.copyOf(adding);
            removing = List.copyOf(removing);
        }
    }
}
