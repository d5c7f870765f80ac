package io.gokafka.api.transport;

import java.util.Optional;
import java.util.UUID;

/**
 * A non-blocking lookup of the topics that the broker currently knows, for protocols that refer to topics by ID.
 *
 * <p><b>Threading.</b> Thread-safe.
 */
public interface TopicDirectory {
    /** A directory with no topics. */
    TopicDirectory EMPTY = new TopicDirectory() {
        @Override
        public Optional<Topic> find(String name) {
            return Optional.empty();
        }

        @Override
        public Optional<Topic> find(UUID id) {
            return Optional.empty();
        }
    };

    /** The topic with this name. */
    Optional<Topic> find(String name);

    /** The topic with this ID; empty once it is deleted, even if a new topic has the same name. */
    Optional<Topic> find(UUID id);

    /**
     * Whether clients may be told this term as a leader epoch. A restore starts the terms over, and Kafka's clients ignore a leader whose epoch is
     * below one that they have seen or committed, so the terms are withheld until they reach those of the replaced topic.
     */
    default boolean mayAdvertiseTerm(UUID topic, long term) {
        return true;
    }

    /** Where a reader in a rack should read a partition. */
    default ReadAdvice advise(String topic, int partition, String rack) {
        return new ReadAdvice.Leader();
    }

    /** A new watch without partitions; empty if the broker offers none, for example during startup. */
    default Optional<FetchWatch> watch() {
        return Optional.empty();
    }

    /** The broker that this directory belongs to; empty while the broker does not know yet, for example during startup. */
    default Optional<Owner> owner() {
        return Optional.empty();
    }

    /**
     * A broker, as clients identify it.
     *
     * @param clusterId the cluster ID in metadata responses
     * @param brokerNumber the broker's number, which is its node ID in the Kafka protocol
     */
    record Owner(String clusterId, int brokerNumber) {}

    /**
     * A topic.
     *
     * @param name its name
     * @param id unique, and never reused
     * @param partitions the number of partitions
     */
    record Topic(String name, UUID id, int partitions) {}
}
