package io.gokafka.harness.downtime;

import io.gokafka.harness.Sleep;
import io.gokafka.harness.cluster.Credentials;
import io.gokafka.tck.consensus.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;

/** Prepares and watches a cluster by Kafka's protocol. Brokers have the numbers of {@link Brokers}. For one thread. */
final class ClusterAdmin implements AutoCloseable {
    /** For each step of an operator, on a busy machine. */
    static final Duration TIMEOUT = Duration.ofMinutes(3);

    private static final short REPLICAS = 3;
    private static final long LOOK_PAUSE_MILLIS = 250;

    private final List<String> addresses;
    private final Admin admin;

    ClusterAdmin(List<String> addresses) {
        this.addresses = List.copyOf(addresses);
        this.admin = Admin.create(clientConfig(addresses));
    }

    /** What a client needs to connect, in a map that may be added to. */
    Map<String, Object> clientConfig() {
        return clientConfig(addresses);
    }

    private static Map<String, Object> clientConfig(List<String> addresses) {
        Map<String, Object> config = new HashMap<>(Credentials.kafka());
        config.put(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, String.join(",", addresses));
        config.put(CommonClientConfigs.METRIC_REPORTER_CLASSES_CONFIG, List.of()); // JMX slows a client's start
        return config;
    }

    Admin client() {
        return admin;
    }

    void createTopic(String topic, int partitions) {
        get(admin.createTopics(List.of(new NewTopic(topic, partitions, REPLICAS)))
                .all());
    }

    void startShareGroupAtEarliest(String group) {
        var change =
                new AlterConfigOp(new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET);
        Await.until("the share group takes its setting", TIMEOUT, () -> {
            get(admin.incrementalAlterConfigs(
                            Map.of(new ConfigResource(ConfigResource.Type.GROUP, group), List.of(change)))
                    .all());
            return true;
        });
    }

    /** Creates groups until each broker coordinates two groups or more. */
    Map<Integer, List<String>> twoGroupsOfEachBroker(String topic) {
        Map<Integer, List<String>> groups = new TreeMap<>();
        AtomicInteger next = new AtomicInteger();
        Await.until("each broker coordinates two groups", TIMEOUT, () -> {
            String group = topic + "-" + next.incrementAndGet();
            get(admin.alterConsumerGroupOffsets(group, Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(0)))
                    .all());
            get(admin.describeConsumerGroups(List.of(group)).all())
                    .values()
                    .forEach(found -> groups.computeIfAbsent(number(found.coordinator()), _ -> new ArrayList<>())
                            .add(group));
            return groups.values().stream().filter(own -> own.size() >= 2).count() == addresses.size();
        });
        return groups;
    }

    void awaitInSync() {
        awaitEachPartition(
                "all replicas are in sync",
                each -> each.isr().size() == REPLICAS && each.replicas().size() == REPLICAS);
    }

    void awaitPreferredLeaders() {
        awaitEachPartition(
                "the preferred replicas lead",
                each -> number(each.leader()) == number(each.replicas().getFirst()));
    }

    void awaitNoLeaderOn(int broker) {
        awaitEachPartition("broker " + broker + " leads nothing", each -> number(each.leader()) != broker);
    }

    private void awaitEachPartition(String what, Predicate<TopicPartitionInfo> condition) {
        Await.until(what, TIMEOUT, () -> {
            Sleep.millis(LOOK_PAUSE_MILLIS);
            return partitions().values().stream().allMatch(each -> each.leader() != null && condition.test(each));
        });
    }

    /** Includes the partitions of internal topics. */
    Map<TopicPartition, TopicPartitionInfo> partitions() {
        Set<String> names =
                get(admin.listTopics(new ListTopicsOptions().listInternal(true)).names());
        Map<TopicPartition, TopicPartitionInfo> all = new HashMap<>();
        get(admin.describeTopics(names).allTopicNames())
                .forEach((name, topic) ->
                        topic.partitions().forEach(each -> all.put(new TopicPartition(name, each.partition()), each)));
        return all;
    }

    private int number(Node broker) {
        return addresses.indexOf(broker.host() + ":" + broker.port()) + 1;
    }

    static <T> T get(KafkaFuture<T> answer) {
        return answer.toCompletionStage().toCompletableFuture().join();
    }

    @Override
    public void close() {
        admin.close(Duration.ZERO);
    }
}
