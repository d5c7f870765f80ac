package io.gokafka.api.request;

import io.gokafka.api.BrokerId;
import io.gokafka.api.TopicPartition;

/**
 * The broker to which a client must send a request. Immutable.
 *
 * @see Request#destination()
 */
public sealed interface Destination {
    /** Any broker, which forwards the request if necessary. */
    record AnyBroker() implements Destination {}

    /** Each broker responds for itself, so the sender picks one or queries them all. */
    record ChosenBroker() implements Destination {}

    /**
     * The broker named in the request.
     *
     * @param id the broker
     */
    record NamedBroker(BrokerId id) implements Destination {}

    /**
     * A partition's leader, as found with {@link Metadata}. Other brokers respond with {@link ErrorCode#NOT_LEADER}.
     *
     * @param partition the partition
     */
    record PartitionLeader(TopicPartition partition) implements Destination {
        /** The leader of a topic's partition, numbered from 0. */
        public PartitionLeader(String topic, int partition) {
            this(new TopicPartition(topic, partition));
        }
    }

    /**
     * A consumer group's coordinator, as found with {@link FindCoordinator}. Other brokers respond with {@link ErrorCode#NOT_COORDINATOR}.
     *
     * @param group the group's name
     */
    record GroupCoordinator(String group) implements Destination {}

    /**
     * A transactional producer's coordinator, as found with {@link FindTransactionCoordinator}. Other brokers respond with {@link
     * ErrorCode#NOT_COORDINATOR}.
     *
     * @param transactionalId the producer's transactional ID
     */
    record TransactionCoordinator(String transactionalId) implements Destination {}
}
