package io.gokafka.broker.config;

import io.gokafka.api.config.ConfigKey;
import java.util.List;

/** What a topic is like when nobody says otherwise. */
public final class TopicKeys {
    /** Each partition is a Raft group with a log of its own; more than this in one topic is a slip of the keyboard. */
    public static final int MAX_PARTITIONS = 10_000;

    /** Raft groups beyond this size only get slower. */
    public static final int MAX_REPLICATION_FACTOR = 9;

    public static final ConfigKey<Boolean> AUTO_CREATE_TOPICS = ConfigKey.flag(
            "auto-create-topics",
            true,
            "Whether a missing topic is created when a client produces to it, or a Kafka client asks for its"
                    + " metadata.");

    public static final ConfigKey<Integer> DEFAULT_PARTITIONS = ConfigKey.integer(
            "default-partitions",
            1,
            1,
            MAX_PARTITIONS,
            "The default number of partitions of a new topic, like Kafka's num.partitions.");

    public static final ConfigKey<Integer> DEFAULT_REPLICATION_FACTOR = ConfigKey.integer(
            "default-replication-factor",
            3,
            1,
            MAX_REPLICATION_FACTOR,
            "The default replication factor of a new topic, and that of internal topics. While the cluster"
                    + " has fewer brokers, each broker has a replica.");

    public static final ConfigKey<Integer> MAX_PARTITIONS_PER_BROKER = ConfigKey.integer(
            "max-partitions-per-broker",
            0,
            0,
            10_000_000,
            "The most partitions that one broker has a replica of, without internal topics. New topics and partitions"
                    + " beyond that are refused. 0 allows one for each 48 KiB of heap. Give all brokers the same value.");

    public static final ConfigKey<Integer> OFFSETS_TOPIC_PARTITIONS = ConfigKey.integer(
            "offsets-topic-partitions",
            8,
            1,
            1_000,
            "The number of partitions of __consumer_offsets. Used only when that topic is created; later"
                    + " changes have no effect.");

    public static final ConfigKey<Integer> TRANSACTIONS_TOPIC_PARTITIONS = ConfigKey.integer(
            "transactions-topic-partitions",
            8,
            1,
            1_000,
            "The number of partitions of __transaction_state. Used only when that topic is created; later"
                    + " changes have no effect.");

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
