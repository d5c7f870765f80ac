package io.gokafka.broker.request;

import io.gokafka.api.BrokerId;
import io.gokafka.api.TopicPartition;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.broker.metadata.control.ClusterMetadata;
import io.gokafka.broker.peer.Peers;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Finds the partitions that depend on the disk of a broker that is down. If a majority confirms a partition's leader while that broker is
 * down, the partition does not depend on it.
 *
 * <p>Threading: thread-safe; calls block.
 */
final class Majorities {
    private final ClusterMetadata metadata;
    private final Peers peers;

    /**
     * Checked first, because a broker with an empty disk retries several times per second and must not wake every other partition each
     * time.
     */
    private final Map<BrokerId, Set<PartitionKey>> lastUnproven = new ConcurrentHashMap<>();

    Majorities(ClusterMetadata metadata, Peers peers) {
        this.metadata = metadata;
        this.peers = peers;
    }

    /** Empty only when every partition of the broker was confirmed during this call. */
    List<TopicPartition> needing(BrokerId broker) throws InterruptedException {
        ClusterImage image = metadata.image();
        Map<PartitionKey, TopicPartition> all = partitionsOf(broker, image);
        Map<PartitionKey, TopicPartition> unproven = new LinkedHashMap<>(all);
        unproven.keySet().retainAll(lastUnproven.getOrDefault(broker, Set.of()));
        removeProven(unproven, broker);
        if (unproven.isEmpty()) {
            unproven.putAll(all);
            removeProven(unproven, broker);
        }
        lastUnproven.put(broker, unproven.keySet());
        return List.copyOf(unproven.values());
    }

    /** A partition that never had a leader has no records. */
    private static Map<PartitionKey, TopicPartition> partitionsOf(BrokerId broker, ClusterImage image) {
        Map<PartitionKey, TopicPartition> partitions = new LinkedHashMap<>();
        for (ClusterImage.Topic topic : image.topics().values()) {
            for (int p = 0; p < topic.partitionCount(); p++) {
                PartitionKey key = new PartitionKey(topic.id(), p);
                ClusterImage.Placement placement = topic.placements().get(p);
                if (image.leaders().containsKey(key)
                        && (placement.replicas().contains(broker)
                                || placement.from().contains(broker))) {
                    partitions.put(key, new TopicPartition(topic.name(), p));
                }
            }
        }
        return partitions;
    }

    private void removeProven(Map<PartitionKey, TopicPartition> partitions, BrokerId broker)
            throws InterruptedException {
        partitions
                .keySet()
                .removeAll(peers.askLeaders(partitions.keySet(), broker, true).keySet());
    }
}
