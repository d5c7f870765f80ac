package io.gokafka.api.transport;

import java.util.Optional;
import java.util.UUID;

/**
 * The topics as the broker knows them at the moment, for protocols that name them by ids: a look-up without waiting.
 *
 * <p><b>Threading.</b> Safe for use by several threads.
 */
public interface TopicDirectory {
    /** Knows no topic. */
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

    /** The topic of a name. */
    Optional<Topic> find(String name);

    /** The topic of an id; gone when it was deleted, also when there is a new one of the same name. */
    Optional<Topic> find(UUID id);

    /** Where a reader in a rack should read a partition. */
    default ReadAdvice advise(String topic, int partition, String rack) {
        return new ReadAdvice.Leader();
    }

    /** A new watch without partitions; empty when the broker offers none, as during its start. */
    default Optional<FetchWatch> watch() {
        return Optional.empty();
    }

    /** Whose directory this is; empty while the broker does not know yet, as during its start. */
    default Optional<Owner> owner() {
        return Optional.empty();
    }

    /**
     * A broker, as clients identify it.
     *
     * @param clusterId the cluster's id in metadata responses
     * @param brokerNumber the broker's number, which is its node id in the Kafka protocol
     */
    record Owner(String clusterId, int brokerNumber) {}

    /**
     * A topic.
     *
     * @param name its name
     * @param id unique for ever
     * @param partitions how many it has
     */
    record Topic(String name, UUID id, int partitions) {}
}
