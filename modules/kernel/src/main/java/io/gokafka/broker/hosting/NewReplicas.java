package io.gokafka.broker.hosting;

import io.gokafka.api.BrokerId;
import io.gokafka.api.consensus.GroupStatus;
import io.gokafka.api.request.DescribeReplicas.MoveVoters;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.broker.metadata.ClusterImage.Placement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** What a partition leader reports about newly assigned replicas, since only it knows which have caught up. Free of side effects. */
record NewReplicas(PartitionKey key, GroupStatus group, Placement placement) {
    /** Empty unless this broker leads the partition. */
    static Optional<NewReplicas> of(PartitionKey key, GroupStatus group, ClusterImage image) {
        return image.topic(key.topic())
                .filter(topic -> group.isLeader() && key.partition() < topic.partitionCount())
                .map(topic -> new NewReplicas(key, group, topic.placements().get(key.partition())));
    }

    /** The partitions whose placement differs between two images. */
    @SuppressWarnings("ReferenceEquality") // images are immutable, so a change creates a new object
    static List<PartitionKey> reassigned(ClusterImage before, ClusterImage now) {
        if (before == now) {
            return List.of();
        }
        List<PartitionKey> changed = new ArrayList<>();
        for (ClusterImage.Topic topic : now.topics().values()) {
            List<Placement> old =
                    before.topic(topic.id()).map(ClusterImage.Topic::placements).orElse(List.of());
            if (!old.equals(topic.placements())) {
                IntStream.range(0, Math.min(old.size(), topic.partitionCount()))
                        .filter(p -> !old.get(p).equals(topic.placements().get(p)))
                        .forEach(p -> changed.add(new PartitionKey(topic.id(), p)));
            }
        }
        return List.copyOf(changed);
    }

    /**
     * The replicas that are not voters yet and were added without a reassignment, for example when the cluster grew. Those added by a
     * reassignment are already identified in the metadata.
     */
    List<BrokerId> unfilled() {
        return placement.isMoving() || group.voters().containsAll(placement.replicas())
                ? List.of()
                : placement.replicas().stream()
                        .filter(id -> !group.voters().contains(id))
                        .toList();
    }

    /** The voters, once a reassignment has changed them. */
    Optional<MoveVoters> votersOfMove() {
        return placement.isMoving() && !group.voters().equals(placement.from())
                ? Optional.of(new MoveVoters(
                        key.topic(), key.partition(), group.role().term(), group.voters()))
                : Optional.empty();
    }
}
