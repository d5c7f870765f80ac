package io.gokafka.api.request;

import io.gokafka.api.BrokerId;
import io.gokafka.api.BrokerInfo;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Describes the cluster and its topics, as far as the responding broker knows them.
 *
 * @param topics topic names; those that do not exist appear among the response's failures
 * @param allTopics whether to describe all topics instead
 * @param create whether to create missing topics, if the configuration allows it
 * @param topicIds further topics, identified by ID
 */
public record Metadata(List<String> topics, boolean allTopics, boolean create, List<UUID> topicIds)
        implements Request<Metadata.Result> {
    public Metadata {
        topics = List.copyOf(topics);
        topicIds = List.copyOf(topicIds);
    }

    /** Requests topics by name. */
    public Metadata(List<String> topics, boolean allTopics, boolean create) {
        this(topics, allTopics, create, List.of());
    }

    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /**
     * The broker's view of the cluster.
     *
     * @param clusterId the cluster's ID
     * @param brokers its members, ordered by number
     * @param metadataLeader the metadata leader, if known
     * @param metadataVoters the voters of the metadata log
     * @param topics the topics, sorted by name
     * @param failures why a topic requested by name is missing, keyed by name
     * @param failuresById why a topic requested by ID is missing, keyed by ID
     * @param clusterName the {@code cluster.name} setting; empty if it is not set
     */
    public record Result(
            String clusterId,
            List<BrokerInfo> brokers,
            Optional<BrokerId> metadataLeader,
            List<BrokerId> metadataVoters,
            List<Topic> topics,
            Map<String, Failure> failures,
            Map<UUID, Failure> failuresById,
            String clusterName)
            implements Response {
        public Result {
            brokers = List.copyOf(brokers);
            metadataVoters = List.copyOf(metadataVoters);
            topics = List.copyOf(topics);
            failures = Copies.of(failures);
            failuresById = Copies.of(failuresById);
        }

        /** The response to a request that names no topic IDs. */
        public Result(
                String clusterId,
                List<BrokerInfo> brokers,
                Optional<BrokerId> metadataLeader,
                List<BrokerId> metadataVoters,
                List<Topic> topics,
                Map<String, Failure> failures) {
            this(clusterId, brokers, metadataLeader, metadataVoters, topics, failures, Map.of(), "");
        }

        /** Looks up a broker by ID. */
        public Optional<BrokerInfo> broker(BrokerId id) {
            return brokers.stream().filter(b -> b.id().equals(id)).findFirst();
        }
    }

    /**
     * A topic.
     *
     * @param name its name
     * @param id its ID, which is never reused
     * @param replicationFactor the desired number of replicas per partition, which may exceed the current number of brokers
     * @param configs its own settings; all others have the cluster's defaults
     * @param partitions ordered by number
     * @param lowestFactor if the partitions' replication factors differ, the lowest, with {@code replicationFactor} being the highest;
     *     otherwise 0. Partitions that are being moved do not count
     */
    public record Topic(
            String name,
            UUID id,
            int replicationFactor,
            Map<String, String> configs,
            List<Partition> partitions,
            int lowestFactor) {
        public Topic {
            configs = Copies.of(configs);
            partitions = List.copyOf(partitions);
        }
    }

    /**
     * A partition.
     *
     * @param partition its number, from 0
     * @param leader its leader, if known
     * @param term the term of that leader; without one, the latest known term, or 0
     * @param replicas the brokers that host it, preferred leader first; during a move, the target replicas followed by the departing ones
     * @param available the replicas that are in sync; a new replica counts once it has caught up
     */
    public record Partition(
            int partition, Optional<BrokerId> leader, long term, List<BrokerId> replicas, List<BrokerId> available) {
        public Partition {
            replicas = List.copyOf(replicas);
            available = List.copyOf(available);
        }
    }
}
