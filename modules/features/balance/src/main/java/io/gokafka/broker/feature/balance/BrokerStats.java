package io.gokafka.broker.feature.balance;

import io.gokafka.api.BrokerId;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.DescribeLogs;
import io.gokafka.broker.feature.balance.metadata.BalanceImage;
import io.gokafka.broker.feature.balance.plan.Layout;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterImage.Placement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The statistics that all live brokers reported. Pure.
 *
 * @param logs the disks and replica sizes
 * @param reached the brokers that at least one broker can reach
 * @param reserve the bytes that each broker keeps free on its disk
 */
record BrokerStats(Map<BrokerId, DescribeLogs.Result> logs, Set<BrokerId> reached, long reserve) {

    /**
     * The planner's input.
     *
     * @param hasLeader a partition without a leader cannot be repaired
     */
    Layout toLayout(ClusterImage image, Members members, Predicate<TopicPartition> hasLeader) {
        Map<TopicPartition, Long> sizes = new HashMap<>();
        logs.values().forEach(told -> told.logs().forEach(log -> sizes.merge(log.partition(), log.bytes(), Math::max)));
        Set<BrokerId> lost = Set.copyOf(members.toRepair());
        Map<BrokerId, Long> arriving = new HashMap<>();
        List<Layout.Topic> topics = new ArrayList<>();
        for (ClusterImage.Topic topic : image.topics().values()) {
            List<Layout.Partition> partitions = new ArrayList<>(topic.partitionCount());
            for (Placement placement : topic.placements()) {
                TopicPartition name = new TopicPartition(topic.name(), partitions.size());
                long bytes = sizes.getOrDefault(name, 0L);
                boolean isOffline = placement.replicas().stream().anyMatch(lost::contains) && !hasLeader.test(name);
                boolean isPinned = BalanceImage.of(image).isPinned(topic.id(), name.partition());
                partitions.add(
                        new Layout.Partition(placement.replicas(), bytes, freedom(placement, isOffline, isPinned)));
                if (placement.isMoving()) {
                    placement.replicas().stream()
                            .filter(broker -> !placement.from().contains(broker))
                            .forEach(broker -> arriving.merge(broker, bytes, Long::sum));
                }
            }
            topics.add(new Layout.Topic(topic.id(), topic.name(), partitions));
        }
        List<Layout.Broker> brokers = members.brokers().stream()
                .map(broker -> new Layout.Broker(
                        broker.id(),
                        broker.rack(),
                        members.state(broker),
                        disk(broker.id(), arriving.getOrDefault(broker.id(), 0L))))
                .toList();
        return new Layout(brokers, topics);
    }

    /**
     * The controller adds replicas to a partition that is below its replication factor as soon as a broker is available. Moving that
     * partition would lower its replication factor.
     */
    private static Layout.Freedom freedom(Placement placement, boolean isOffline, boolean isPinned) {
        if (isOffline || placement.replicas().size() < placement.factor()) {
            return Layout.Freedom.FIXED;
        }
        return isPinned || placement.isMoving() ? Layout.Freedom.REPAIR_ONLY : Layout.Freedom.FREE;
    }

    private Layout.Disk disk(BrokerId broker, long arriving) {
        DescribeLogs.Result told = logs.get(broker);
        return told == null || told.totalBytes() <= 0
                ? Layout.Disk.UNKNOWN
                : new Layout.Disk(told.totalBytes(), told.usableBytes() - arriving, reserve);
    }
}
