package io.gokafka.api.request;

import io.gokafka.api.BrokerId;
import java.util.List;

/**
 * Adds partitions to a topic. Existing records stay in their partitions.
 *
 * @param topic the topic
 * @param total the new partition count, which must exceed the current one
 * @param assignments the replicas of each new partition, preferred leader first; if empty, the cluster chooses
 * @param validateOnly whether to validate the request without applying it
 */
public record CreatePartitions(String topic, int total, List<List<BrokerId>> assignments, boolean validateOnly)
        implements Request<CreatePartitions.Result> {
    public CreatePartitions {
        assignments = assignments.stream().map(List::copyOf).toList();
    }

    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /** The partitions were added, or the request passed validation. */
    public record Result() implements Response {}
}
