package io.gokafka.api.request;

import io.gokafka.api.BrokerId;
import io.gokafka.api.TopicPartition;

/**
 * Which broker answers a request. A client sends the request there. Immutable.
 *
 * @see Request#destination()
 */
public sealed interface Destination {
    /** Any broker answers. A broker that needs another broker for the answer forwards the request. */
    record AnyBroker() implements Destination {}

    /** Each broker answers for itself. The sender chooses one broker, or asks all brokers. */
    record ChosenBroker() implements Destination {}

    /**
     * The broker that the request names answers.
     *
     * @param id the broker
     */
    record NamedBroker(BrokerId id) implements Destination {}

    /**
     * The leader of a partition answers. {@link Metadata} finds the leader. Other brokers answer {@link ErrorCode#NOT_LEADER}.
     *
     * @param partition the partition
     */
    record PartitionLeader(TopicPartition partition) implements Destination {
        /** The leader of a topic's partition, whose number counts from 0. */
        public PartitionLeader(String topic, int partition) {
            this(new TopicPartition(topic, partition));
        }
    }

    /**
     * The coordinator of a consumer group answers. {@link FindCoordinator} finds the coordinator. Other brokers answer {@link
     * ErrorCode#NOT_COORDINATOR}.
     *
     * @param group the group's name
     */
    record GroupCoordinator(String group) implements Destination {}

    /**
     * The coordinator of a transactional producer answers. {@link FindTransactionCoordinator} finds the coordinator. Other brokers answer
     * {@link ErrorCode#NOT_COORDINATOR}.
     *
     * @param transactionalId the producer's name
     */
    record TransactionCoordinator(String transactionalId) implements Destination {}
}
