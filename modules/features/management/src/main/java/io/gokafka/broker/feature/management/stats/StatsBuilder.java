package io.gokafka.broker.feature.management.stats;

import io.gokafka.api.BrokerId;
import io.gokafka.api.BrokerInfo;
import io.gokafka.api.TopicNames;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.DescribeStatus;
import io.gokafka.api.request.DescribeUsage;
import io.gokafka.api.request.DescribeUsage.Traffic;
import io.gokafka.api.request.Metadata;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Builds a stats snapshot from the current and previous readings. Pure; for one use. */
final class StatsBuilder {
    private final Readings now;
    private final Omitted omitted;
    private final Map<String, Traffic> topicRates = new HashMap<>();
    private final Map<BrokerId, Traffic> brokerRates = new HashMap<>();
    private final Map<String, TopicStats> topics = new LinkedHashMap<>();
    private final Map<String, GroupLag> groups = new TreeMap<>();

    private StatsBuilder(Readings now) {
        this.now = now;
        omitted = Omitted.of(now.usage(), DescribeUsage.Result::omittedGroups, DescribeUsage.Result::lacksGroups);
    }

    static ClusterStats of(Readings now, Map<BrokerId, DescribeUsage.Result> usageBefore, ClusterStats before) {
        StatsBuilder tally = new StatsBuilder(now);
        now.usage()
                .forEach((broker, usage) -> Optional.ofNullable(usageBefore.get(broker))
                        .ifPresent(earlier -> tally.addRates(broker, usage, earlier)));
        tally.addTopics();
        now.usage().forEach((broker, usage) -> tally.addGroups(broker, usage.groups()));
        return new ClusterStats(
                now.time(),
                now.cluster().metadataLeader().isPresent(),
                tally.status(before),
                Collections.unmodifiableMap(tally.topics),
                Collections.unmodifiableMap(tally.groups),
                now.queues(),
                tally.omitted);
    }

    private void addGroups(BrokerId coordinator, List<DescribeUsage.Group> ranked) {
        for (int rank = 0; rank < ranked.size(); rank++) {
            groups.put(ranked.get(rank).name(), GroupLag.of(ranked.get(rank), coordinator, rank, topics));
        }
    }

    /** Uses the broker's uptime, which clock changes do not affect. The first poll after a restart has no rate. */
    private void addRates(BrokerId broker, DescribeUsage.Result usage, DescribeUsage.Result earlier) {
        double seconds = usage.uptime().minus(earlier.uptime()).toMillis() / 1e3;
        if (seconds <= 0) {
            return;
        }
        usage.traffic().forEach((topic, total) -> {
            Traffic then = earlier.traffic().getOrDefault(topic, Traffic.NONE);
            Traffic rate = new Traffic(
                    Math.max(0, total.recordsIn() - then.recordsIn()) / seconds,
                    Math.max(0, total.bytesIn() - then.bytesIn()) / seconds,
                    Math.max(0, total.bytesOut() - then.bytesOut()) / seconds);
            topicRates.merge(topic, rate, Traffic::plus);
            brokerRates.merge(broker, rate, Traffic::plus);
        });
    }

    private void addTopics() {
        for (Metadata.Topic topic : now.cluster().topics()) {
            List<PartitionStats> partitions = new ArrayList<>(topic.partitions().size());
            topic.partitions()
                    .forEach(each -> partitions.add(new PartitionStats(
                            topic.name(),
                            each,
                            new ArrayList<>(each.replicas().size()),
                            now.usedOffsets().gaps(topic.id(), each.partition()))));
            topics.put(
                    topic.name(),
                    new TopicStats(
                            topic.name(),
                            partitions,
                            topicRates.getOrDefault(topic.name(), Traffic.NONE),
                            topic.lowestFactor() > 0));
        }
        now.usage()
                .forEach((broker, usage) -> usage.logs()
                        .forEach(log -> partition(log.partition())
                                .ifPresent(found -> found.logs().add(new PartitionStats.ReplicaReport(broker, log)))));
        topics.values().forEach(topic -> topic.partitions().replaceAll(PartitionStats::confirmed));
    }

    private Optional<PartitionStats> partition(TopicPartition name) {
        return Optional.ofNullable(topics.get(name.topic())).flatMap(topic -> topic.partition(name.partition()));
    }

    private DescribeStatus.Result status(ClusterStats before) {
        List<PartitionStats> all = new ArrayList<>();
        topics.values().forEach(topic -> all.addAll(topic.partitions()));
        DescribeStatus.Counts counts = new DescribeStatus.Counts(
                count(topics.keySet(), name -> !TopicNames.isInternal(name)),
                all.size(),
                count(all, each -> each.state().leader().isEmpty()),
                count(all, PartitionStats::isUnderReplicated),
                groups.size()
                        + now.queues().groups().size()
                        + omitted.total()
                        + now.queues().omitted().total());
        return new DescribeStatus.Result(
                now.cluster().clusterId(),
                now.cluster().brokers().stream()
                        .map(broker -> broker(broker, all))
                        .toList(),
                counts,
                brokerRates.values().stream().reduce(Traffic.NONE, Traffic::plus),
                MoveEstimates.of(now, this::partition, before),
                attention(all, before));
    }

    private List<String> attention(List<PartitionStats> all, ClusterStats before) {
        List<String> sentences = new ArrayList<>(Attention.of(now, all));
        ShareGroupStats queues = now.queues();
        queues.attention(before.queues()).ifPresent(sentences::add);
        omitted.attention("consumer groups", groups.size()).ifPresent(sentences::add);
        queues.omitted().attention("share groups", queues.groups().size()).ifPresent(sentences::add);
        return sentences;
    }

    private DescribeStatus.Broker broker(BrokerInfo broker, List<PartitionStats> all) {
        Optional<DescribeUsage.Result> reported =
                Optional.ofNullable(now.usage().get(broker.id()));
        return new DescribeStatus.Broker(
                broker,
                reported.map(DescribeUsage.Result::version).orElse(""),
                count(all, each -> each.state().replicas().contains(broker.id())),
                count(all, each -> each.isLedBy(broker.id())),
                reported.map(DescribeUsage.Result::logs).orElse(List.of()).stream()
                        .mapToLong(DescribeUsage.Log::bytes)
                        .sum(),
                reported.map(DescribeUsage.Result::disk).orElse(new DescribeUsage.Disk(0, 0, 0)),
                brokerRates.getOrDefault(broker.id(), Traffic.NONE));
    }

    private static <T> int count(Collection<T> all, Predicate<T> counts) {
        return (int) all.stream().filter(counts).count();
    }
}
