package io.gokafka.broker.http;

import io.gokafka.api.BrokerId;
import io.gokafka.api.BrokerInfo;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;

/**
 * One broker's view of the cluster.
 *
 * @param clusterId empty until the broker has joined a cluster
 * @param self the broker that responds
 * @param metadataLeader the leader of the metadata log, if known
 * @param brokers the cluster's members
 */
public record ClusterView(
        Optional<String> clusterId,
        BrokerId self,
        Optional<BrokerId> metadataLeader,
        List<BrokerInfo> brokers,
        List<Topic> topics) {
    public ClusterView {
        brokers = List.copyOf(brokers);
        topics = List.copyOf(topics);
    }

    /** A copy with only the topics whose names match. */
    ClusterView only(Predicate<String> shown) {
        return new ClusterView(
                clusterId,
                self,
                metadataLeader,
                brokers,
                topics.stream().filter(topic -> shown.test(topic.name())).toList());
    }

    /** A topic. */
    public record Topic(String name, List<Partition> partitions) {
        public Topic {
            partitions = List.copyOf(partitions);
        }
    }

    /**
     * A partition.
     *
     * @param leader its leader, if known
     * @param term the leader's term; 0 if unknown
     * @param replicas the brokers that host it
     * @param missing the replicas that are not participating, with the reasons
     * @param highWatermark the offset after the last committed record, if this broker hosts the partition
     */
    public record Partition(
            int partition,
            Optional<BrokerId> leader,
            long term,
            List<BrokerId> replicas,
            Map<BrokerId, String> missing,
            OptionalLong highWatermark) {
        public Partition {
            replicas = List.copyOf(replicas);
            missing = Map.copyOf(missing);
        }
    }
}
