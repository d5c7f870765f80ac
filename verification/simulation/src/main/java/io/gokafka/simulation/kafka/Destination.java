package io.gokafka.simulation.kafka;

import io.gokafka.api.TopicPartition;

/** The broker that a request is for, by its role. */
sealed interface Destination {
    /** The leader of a partition. */
    record Leader(TopicPartition partition) implements Destination {}

    /** The coordinator of a group (type 0) or of a transactional id (type 1). */
    record Coordinator(byte type, String key) implements Destination {}

    static Destination ofGroup(String group) {
        return new Coordinator((byte) 0, group);
    }

    static Destination ofTransactions(String transactionalId) {
        return new Coordinator((byte) 1, transactionalId);
    }
}
