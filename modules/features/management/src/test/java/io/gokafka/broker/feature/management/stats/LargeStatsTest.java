package io.gokafka.broker.feature.management.stats;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.BrokerId;
import io.gokafka.api.BrokerInfo;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.DescribeStatus;
import io.gokafka.api.request.DescribeUsage;
import io.gokafka.api.request.Metadata;
import io.gokafka.broker.fake.Cost;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The survey of 50 brokers and 1,000 topics with 100 partitions each. Prints figures for docs/development/scaling.md. */
@Tag("long")
final class LargeStatsTest {
    private static final int TOPICS = 1_000;
    private static final int PARTITIONS = 100;
    private static final List<BrokerId> BROKERS =
            IntStream.rangeClosed(1, 50).mapToObj(n -> new BrokerId("node" + n)).toList();

    @Test
    void everyReplicaIsCounted() {
        ClusterStats kept = Cost.heap("a survey", () -> StatsBuilder.of(readings(), Map.of(), ClusterStats.NONE));
        Readings readings = readings();
        ClusterStats clusterStats =
                Cost.cpuTime("adding up a survey", () -> StatsBuilder.of(readings, readings.usage(), kept));

        assertEquals(
                new DescribeStatus.Counts(TOPICS, TOPICS * PARTITIONS, 0, 0, 0),
                clusterStats.status().counts());
        for (DescribeStatus.Broker broker : clusterStats.status().brokers()) {
            assertEquals(6_000, broker.replicas());
            assertEquals(2_000, broker.leaders());
        }
    }

    private static Readings readings() {
        Map<BrokerId, List<DescribeUsage.Log>> logs = new HashMap<>();
        List<Metadata.Topic> topics = IntStream.range(0, TOPICS)
                .mapToObj(number -> new Metadata.Topic(
                        name(number),
                        new UUID(1, number),
                        3,
                        Map.of(),
                        IntStream.range(0, PARTITIONS)
                                .mapToObj(partition -> partition(number, partition, logs))
                                .toList(),
                        0))
                .toList();
        Map<BrokerId, DescribeUsage.Result> usage = new HashMap<>();
        logs.forEach((broker, own) -> usage.put(
                broker,
                new DescribeUsage.Result(
                        "1",
                        Duration.ofHours(1),
                        new DescribeUsage.Disk(100, 50, 1),
                        List.of(),
                        own,
                        Map.of(),
                        List.of(),
                        0,
                        false)));
        List<BrokerInfo> brokers = BROKERS.stream()
                .map(id -> new BrokerInfo(id, BROKERS.indexOf(id) + 1, Map.of(), true))
                .toList();
        return new Readings(
                1,
                new Metadata.Result(
                        "c", brokers, Optional.of(BROKERS.getFirst()), BROKERS.subList(0, 7), topics, Map.of()),
                List.of(),
                usage);
    }

    /** Adds the partition's replicas to {@code logs}. Each replica has its own copy of the topic's name, as after decoding. */
    private static Metadata.Partition partition(int topic, int number, Map<BrokerId, List<DescribeUsage.Log>> logs) {
        List<BrokerId> replicas = IntStream.range(number, number + 3)
                .mapToObj(place -> BROKERS.get(place % BROKERS.size()))
                .toList();
        for (BrokerId broker : replicas) {
            logs.computeIfAbsent(broker, _ -> new ArrayList<>())
                    .add(new DescribeUsage.Log(
                            new TopicPartition(name(topic), number),
                            1 << 30,
                            0,
                            1_000_000,
                            broker.equals(replicas.getFirst())));
        }
        return new Metadata.Partition(number, Optional.of(replicas.getFirst()), 1, replicas, replicas);
    }

    private static String name(int topic) {
        return "a-topic-with-number-" + topic;
    }
}
