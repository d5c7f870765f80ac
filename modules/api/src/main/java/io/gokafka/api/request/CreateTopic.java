package io.gokafka.api.request;

import io.gokafka.api.BrokerId;
import java.util.List;
import java.util.Map;

/**
 * Creates a topic. The response waits a few seconds at most for the partitions to have leaders.
 *
 * @param name see {@link io.gokafka.api.TopicNames}
 * @param partitions 1 or more; 0 for the cluster's default
 * @param replicationFactor 1 or more; 0 for the cluster's default
 * @param configs the topic's settings
 * @param validateOnly whether to validate the request without applying it
 * @param assignments the replicas of each partition, preferred leader first and equally many for all, in which case {@code partitions} and
 *     {@code replicationFactor} must be 0. If empty, the cluster chooses
 */
public record CreateTopic(
        String name,
        int partitions,
        int replicationFactor,
        Map<String, String> configs,
        boolean validateOnly,
        List<List<BrokerId>> assignments)
        implements Request<CreateTopic.Result> {
    public CreateTopic {
        configs = Copies.of(configs);
        assignments = assignments.stream().map(List::copyOf).toList();
    }

    /** A topic whose replicas the cluster places. */
    public CreateTopic(
            String name, int partitions, int replicationFactor, Map<String, String> configs, boolean validateOnly) {
        this(name, partitions, replicationFactor, configs, validateOnly, List.of());
    }

    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /** The topic as it was created, or would be. */
    public record Result(Metadata.Topic topic) implements Response {}
}
