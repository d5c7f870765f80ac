package io.gokafka.kafkatests;

import io.gokafka.common.topic.TopicSynonyms;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import kafka.server.KafkaConfig;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;

/** Translates the settings that a test gives to a Kafka broker and to the controller. */
record KafkaSettings(KafkaConfig broker, Map<String, Object> controller) {
    private static final Map<String, String> IN_FILE = Map.ofEntries(
            Map.entry("broker.rack", "broker-rack"),
            Map.entry("num.partitions", "default-partitions"),
            Map.entry("default.replication.factor", "default-replication-factor"),
            Map.entry("auto.create.topics.enable", "auto-create-topics"),
            Map.entry("auto.leader.rebalance.enable", "consensus.rebalance-leaders"),
            Map.entry("fetch.max.bytes", "kafka-max-fetch-bytes"),
            Map.entry("offsets.topic.num.partitions", "offsets-topic-partitions"),
            Map.entry("transaction.state.log.num.partitions", "transactions-topic-partitions"),
            Map.entry("group.max.size", "group-max-members"),
            Map.entry("group.consumer.max.size", "group-max-members"),
            Map.entry("group.consumer.migration.policy", "group-migration"),
            Map.entry("group.share.max.size", "group-share-max-members"),
            Map.entry("group.share.max.share.sessions", "group-share-max-sessions"),
            Map.entry("group.share.partition.max.record.locks", "group-share-partition-max-record-locks"),
            Map.entry("group.share.delivery.count.limit", "group-share-delivery-count-limit"),
            Map.entry("message.max.bytes", "max-record-bytes"),
            Map.entry("log.retention.ms", "retention-time"),
            Map.entry("log.retention.check.interval.ms", "retention-check-interval"),
            Map.entry("transactional.id.expiration.ms", "transactional-id-expiration"),
            Map.entry("producer.id.expiration.ms", "producer-id-expiration"),
            Map.entry("group.initial.rebalance.delay.ms", "group-initial-rebalance-delay"),
            Map.entry("group.min.session.timeout.ms", "group-min-session-timeout"),
            Map.entry("group.max.session.timeout.ms", "group-max-session-timeout"),
            Map.entry("group.consumer.session.timeout.ms", "group-session-timeout"),
            Map.entry("group.consumer.heartbeat.interval.ms", "group-heartbeat-interval"),
            Map.entry("group.consumer.min.session.timeout.ms", "group-consumer-min-session-timeout"),
            Map.entry("group.consumer.min.heartbeat.interval.ms", "group-consumer-min-heartbeat-interval"),
            Map.entry("group.share.session.timeout.ms", "group-share-session-timeout"),
            Map.entry("group.share.heartbeat.interval.ms", "group-share-heartbeat-interval"),
            Map.entry("group.share.min.session.timeout.ms", "group-share-min-session-timeout"),
            Map.entry("group.share.min.heartbeat.interval.ms", "group-share-min-heartbeat-interval"),
            Map.entry("group.share.record.lock.duration.ms", "group-share-record-lock-duration"));

    /** gokafka-test has other defaults for these settings than Kafka. */
    private static final Set<String> ALWAYS = Set.of(
            "default.replication.factor",
            "group.min.session.timeout.ms",
            "group.consumer.heartbeat.interval.ms",
            "group.consumer.min.heartbeat.interval.ms",
            "group.consumer.min.session.timeout.ms");

    Map<String, String> inFile(String test) {
        Map<String, String> settings = new HashMap<>(Map.of("balance-delay", "1d"));
        chosen().forEach((name, value) -> Optional.ofNullable(IN_FILE.get(name))
                .ifPresent(own -> settings.put(own, name.endsWith(".ms") ? value + "ms" : value.toString())));
        if (test.matches("Transactions.*|Reset.*(NoneLeader|OfflinePartition).*")) {
            settings.put("default-replication-factor", "3"); // for the internal topics
        }
        if (test.contains("AddPartitionsToTxn")) {
            settings.put("transactions-topic-partitions", "50"); // Kafka's default
        }
        settings.remove("kafka-max-fetch-bytes", Integer.toString(Integer.MAX_VALUE));
        return settings;
    }

    /** The defaults of topics that gokafka's file has no key for. Each test sets the delay of deletions, which has no effect. */
    List<AlterConfigOp> ofCluster() {
        return chosen().entrySet().stream()
                .filter(each -> TopicSynonyms.ON_BROKERS.containsValue(each.getKey())
                        && !IN_FILE.containsKey(each.getKey())
                        && !each.getKey().equals("log.segment.delete.delay.ms"))
                .map(each -> new AlterConfigOp(
                        new ConfigEntry(each.getKey(), each.getValue().toString()), AlterConfigOp.OpType.SET))
                .toList();
    }

    private Map<String, Object> chosen() {
        Map<String, Object> all = new HashMap<>();
        ALWAYS.forEach(name -> all.put(name, broker.values().get(name)));
        all.putAll(controller);
        all.putAll(broker.originals());
        return all;
    }
}
