package io.gokafka.broker.feature.balance;

import io.gokafka.api.BrokerId;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.broker.metadata.ClusterImage.Placement;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * The result of one scan of all partitions, which is repeated only when a topic changes.
 *
 * @param moving the partitions being reassigned, for any reason
 * @param holders the brokers that are assigned at least one replica
 */
record Census(Map<String, ClusterImage.Topic> topics, Map<PartitionKey, Placement> moving, Set<BrokerId> holders) {
    static final Census NONE = new Census(Map.of(), Map.of(), Set.of());

    static Census of(ClusterImage image) {
        Map<PartitionKey, Placement> moving = new HashMap<>();
        Set<BrokerId> holders = new HashSet<>();
        for (ClusterImage.Topic topic : image.topics().values()) {
            for (int p = 0; p < topic.partitionCount(); p++) {
                Placement placement = topic.placements().get(p);
                holders.addAll(placement.replicas());
                if (placement.isMoving()) {
                    moving.put(new PartitionKey(topic.id(), p), placement);
                }
            }
        }
        return new Census(image.topics(), moving, holders);
    }

    /** Cheap, because an unchanged topic is the same object in both images. */
    boolean isOf(ClusterImage image) {
        return topics.equals(image.topics());
    }
}
