package io.gokafka.broker.config;

import io.gokafka.api.config.ConfigKey;
import java.util.List;

/** The defaults for topics. */
public final class TopicKeys {
    /** Each partition is a Raft group with its own log, so more than this in one topic must be a typo. */
    public static final int MAX_PARTITIONS = 10_000;

    /** Raft groups beyond this size only get slower. */
    public static final int MAX_REPLICATION_FACTOR = 9;

    public static final ConfigKey<Boolean> AUTO_CREATE_TOPICS = ConfigKey.flag(
            "auto-create-topics",
            true,
            "Whether to create a topic automatically when a client produces to it or a Kafka client requests its metadata.");

    public static final ConfigKey<Integer> DEFAULT_PARTITIONS = ConfigKey.integer(
            "default-partitions",
            1,
            1,
            MAX_PARTITIONS,
            "Default number of partitions for new topics, like Kafka's num.partitions.");

    public static final ConfigKey<Integer> DEFAULT_REPLICATION_FACTOR = ConfigKey.integer(
            "default-replication-factor",
            3,
            1,
            MAX_REPLICATION_FACTOR,
            "Default replication factor for new topics, also used for internal topics. While the cluster has fewer brokers than this, every broker hosts a replica.");

    public static final ConfigKey<Integer> MAX_PARTITIONS_PER_BROKER = ConfigKey.integer(
            "max-partitions-per-broker",
            0,
            0,
            10_000_000,
            "Maximum number of partition replicas per broker, excluding internal topics. New topics and partitions beyond the limit are rejected. 0 allows one per 48 KiB of heap. Use the same value on all brokers.");

    public static final ConfigKey<Integer> OFFSETS_TOPIC_PARTITIONS = ConfigKey.integer(
            "offsets-topic-partitions",
            8,
            1,
            1_000,
            "Number of partitions for __consumer_offsets. Has no effect once that topic exists.");

    public static final ConfigKey<Integer> TRANSACTIONS_TOPIC_PARTITIONS = ConfigKey.integer(
            "transactions-topic-partitions",
            8,
            1,
            1_000,
            "Number of partitions for __transaction_state. Has no effect once that topic exists.");

    private TopicKeys() {}

    /** All keys of this class, in the order of the reference. */
    public static List<ConfigKey<?>> all() {
        return List.of(
                AUTO_CREATE_TOPICS,
                DEFAULT_PARTITIONS,
                DEFAULT_REPLICATION_FACTOR,
                MAX_PARTITIONS_PER_BROKER,
                OFFSETS_TOPIC_PARTITIONS,
                TRANSACTIONS_TOPIC_PARTITIONS);
    }
}
