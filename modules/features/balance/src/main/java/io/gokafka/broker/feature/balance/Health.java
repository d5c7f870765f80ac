package io.gokafka.broker.feature.balance;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.DescribeBalance.Reason;
import io.gokafka.api.request.Metadata;
import io.gokafka.broker.feature.balance.plan.Plan.Step;
import io.gokafka.broker.metadata.ClusterImage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides whether partitions are ready for a step. It describes each topic only once, so create a new instance for each decision. Not
 * thread-safe.
 */
final class Health {
    private final ClusterAccess cluster;
    private final ClusterImage image;
    private final Map<String, List<Metadata.Partition>> topics = new HashMap<>();

    Health(ClusterAccess cluster, ClusterImage image) {
        this.cluster = cluster;
        this.image = image;
    }

    boolean hasLeader(TopicPartition partition) {
        return find(partition).flatMap(Metadata.Partition::leader).isPresent();
    }

    /** The steps that can start. If one half of a swap between disks cannot, the other is skipped too, since it would only be undone. */
    List<Step> ready(List<Step> steps) {
        boolean canSwap = steps.stream().allMatch(step -> step.reason() != Reason.DISK || isReady(step));
        return steps.stream()
                .filter(step -> step.reason() == Reason.DISK ? canSwap : isReady(step))
                .toList();
    }

    /** Repair needs a leader. Rebalancing is not urgent, so it also waits until all replicas are in sync. */
    private boolean isReady(Step step) {
        return find(new TopicPartition(step.topic(), step.partition()))
                .filter(now -> now.leader().isPresent())
                .filter(now -> step.reason() == Reason.REPAIR || now.available().containsAll(step.from()))
                .isPresent();
    }

    private Optional<Metadata.Partition> find(TopicPartition partition) {
        List<Metadata.Partition> all = topics.computeIfAbsent(
                partition.topic(),
                name -> image.topic(name).map(cluster::describe).orElse(List.of()));
        return partition.partition() < all.size() ? Optional.of(all.get(partition.partition())) : Optional.empty();
    }
}
