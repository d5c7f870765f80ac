package io.gokafka.broker.config;

import static java.util.Map.entry;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What to write instead of a setting of Kafka's server.properties. Such a setting is never applied: the same file would name Kafka's data
 * directory, and listeners that mean something else here. Pure.
 */
final class KafkaNames {
    /** Settings that take Kafka's value as it is. */
    private static final Map<String, String> SAME_VALUE = Map.ofEntries(
            entry("broker.id", "id"),
            entry("node.id", "id"),
            entry("broker.rack", "broker-rack"),
            entry("num.partitions", "default-partitions"),
            entry("default.replication.factor", "default-replication-factor"),
            entry("auto.create.topics.enable", "auto-create-topics"),
            entry("auto.leader.rebalance.enable", "consensus.rebalance-leaders"),
            entry("message.max.bytes", "max-record-bytes"),
            entry("socket.request.max.bytes", "kafka-max-request-bytes"),
            entry("fetch.max.bytes", "kafka-max-fetch-bytes"),
            entry("max.connections", "kafka-max-connections"),
            entry("max.connections.per.ip", "max-connections-per-address"),
            entry("max.incremental.fetch.session.cache.slots", "kafka-max-fetch-sessions"),
            entry("log.segment.bytes", "segment-bytes"),
            entry("log.retention.bytes", "retention-bytes"),
            entry("log.cleaner.dedupe.buffer.size", "compaction-memory"),
            entry("log.cleaner.io.max.bytes.per.second", "compaction-rate"),
            entry("offsets.topic.num.partitions", "offsets-topic-partitions"),
            entry("transaction.state.log.num.partitions", "transactions-topic-partitions"),
            entry("group.max.size", "group-max-members"),
            entry("group.consumer.max.size", "group-max-members"),
            entry("group.consumer.migration.policy", "group-migration"),
            entry("share.coordinator.state.topic.num.partitions", "share-topic-partitions"),
            entry("group.share.max.size", "group-share-max-members"),
            entry("group.share.max.share.sessions", "group-share-max-sessions"),
            entry("group.share.delivery.count.limit", "group-share-delivery-count-limit"),
            entry("group.share.partition.max.record.locks", "group-share-partition-max-record-locks"),
            entry("errors.deadletterqueue.topic.name.prefix", "dead-letter-topic-prefix"),
            entry("sasl.enabled.mechanisms", "sasl-mechanisms"));

    /** Times, by Kafka's name without the unit at its end. */
    private static final Map<String, String> TIMES = Map.ofEntries(
            entry("log.retention", "retention-time"),
            entry("log.roll", "segment-age"),
            entry("log.retention.check.interval", "retention-check-interval"),
            entry("log.cleaner.backoff", "compaction-check-interval"),
            entry("connections.max.idle", "kafka-idle-timeout"),
            entry("producer.id.expiration", "producer-id-expiration"),
            entry("offsets.retention", "offsets-retention"),
            entry("transaction.max.timeout", "transaction-max-timeout"),
            entry("transactional.id.expiration", "transactional-id-expiration"),
            entry("group.initial.rebalance.delay", "group-initial-rebalance-delay"),
            entry("group.min.session.timeout", "group-min-session-timeout"),
            entry("group.max.session.timeout", "group-max-session-timeout"),
            entry("group.share.session.timeout", "group-share-session-timeout"),
            entry("group.share.heartbeat.interval", "group-share-heartbeat-interval"),
            entry("group.share.record.lock.duration", "group-share-record-lock-duration"),
            entry("group.share.min.record.lock.duration", "group-share-min-record-lock-duration"),
            entry("group.share.max.record.lock.duration", "group-share-max-record-lock-duration"),
            entry("group.consumer.session.timeout", "group-session-timeout"),
            entry("group.consumer.heartbeat.interval", "group-heartbeat-interval"));

    private static final Map<String, String> UNITS = Map.of("ms", "ms", "minutes", "m", "hours", "h");

    /** Advice by a pattern of names; no name matches two patterns. */
    private static final Map<Pattern, String> ADVICE = Map.ofEntries(
            row("log\\.dirs?", "write data-dir=FOLDER, with one folder that does not hold Kafka's data"),
            row("listeners", "write kafka-addr=HOST:PORT, and kafka-listeners for further listeners"),
            row(
                    "advertised\\.listeners",
                    "write kafka-advertised-addr=HOST:PORT, and kafka-advertised-listeners for further listeners"),
            row("listener\\.security\\.protocol\\.map", "write kafka-security and kafka-listener-security"),
            row(
                    "zookeeper\\.connect|controller\\.quorum\\.(voters|bootstrap\\.servers)",
                    "write join-addr=HOST:PORT,... with the grpc-addr of each broker"),
            row(
                    "process\\.roles|controller\\.listener\\.names|inter\\.broker\\..*|zookeeper\\.connection\\..*",
                    "remove it: brokers keep the metadata themselves, and reach each other at raft-addr"),
            row(
                    "(offsets\\.topic|transaction\\.state\\.log)\\.replication\\.factor",
                    "remove it: internal topics follow default-replication-factor"),
            row(
                    "min\\.insync\\.replicas|transaction\\.state\\.log\\.min\\.isr|unclean\\.leader\\..*|log\\.flush\\..*",
                    "remove it: a record is acknowledged when a majority of its replicas has it on disk"),
            row(
                    "num\\..*(threads|fetchers).*|socket\\.(send|receive)\\.buffer\\.bytes|replica\\..*",
                    "remove it: gokafka has no such tuning"),
            row("share\\..*", "remove it: the settings of share groups begin with group-share-"),
            row(
                    "delete\\.topic\\.enable|log\\.cleanup\\.policy|compression\\.type|log\\.message\\.timestamp\\.type",
                    "remove it, and set it in the running cluster: gokafka brokers alter --config KEY=VALUE"),
            row("super\\.users", "write super-users=NAME;NAME"),
            row(
                    "ssl\\..*|authorizer\\.class\\.name|allow\\.everyone\\..*",
                    "run 'gokafka secure init', which writes the settings for TLS, logins and ACLs"));

    private KafkaNames() {}

    /** What to do about a setting, if the name is one of Kafka's. Only the values of harmless settings are repeated. */
    static Optional<String> advice(String name, String value) {
        String own = SAME_VALUE.get(name);
        if (own != null) {
            return Optional.of(write(own, value));
        }
        int dot = Math.max(0, name.lastIndexOf('.'));
        String time = TIMES.get(name.substring(0, dot));
        String unit = UNITS.get(name.substring(Math.min(dot + 1, name.length())));
        if (time != null && unit != null) {
            return Optional.of(write(time, value.matches("[0-9]+") ? value + unit : value));
        }
        return ADVICE.entrySet().stream()
                .filter(each -> each.getKey().matcher(name).matches())
                .map(Map.Entry::getValue)
                .findFirst();
    }

    /** Kafka writes -1 for a retention without a limit. */
    private static String write(String name, String value) {
        boolean isUnlimited = value.equals("-1") && (name.equals("retention-time") || name.equals("retention-bytes"));
        return "write " + name + "=" + (isUnlimited ? "none" : value);
    }

    /** Kafka's name for a variable such as {@code GOKAFKA_NUM_PARTITIONS}. */
    static String ofVariable(String variable) {
        return variable.substring(variable.indexOf('_') + 1)
                .toLowerCase(Locale.ROOT)
                .replace('_', '.');
    }

    /** The names of the settings that replace one of Kafka's. */
    static Set<String> replacements() {
        return Stream.concat(SAME_VALUE.values().stream(), TIMES.values().stream())
                .collect(Collectors.toSet());
    }

    private static Map.Entry<Pattern, String> row(String names, String advice) {
        return entry(Pattern.compile(names), advice);
    }
}
