package io.gokafka.broker.hosting;

import io.gokafka.api.LogId;
import io.gokafka.api.TopicNames;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.storage.LogConfig;
import io.gokafka.api.storage.Storage;
import io.gokafka.broker.partition.HostedPartition;
import io.gokafka.broker.state.FeatureLevel;

/**
 * A topic in which a feature keeps its state. Clients cannot write to it.
 *
 * @param name one of the names that {@link TopicNames#isInternal} reserves
 * @param purpose what the topic is for, in the plural; for messages
 * @param partitions how many partitions the topic is created with
 * @param since the feature level at which all brokers know the topic; the topic is not created earlier
 * @param opener opens the topic's partitions
 */
public record InternalTopic(String name, String purpose, int partitions, FeatureLevel since, Opener opener) {
    /** Opens the partitions of an internal topic. Called by several threads; may block. */
    public interface Opener {
        /** Opens the store of one partition. Leaves the store closed when it throws. */
        HostedPartition open(TopicPartition name, LogId id, Storage storage, LogConfig config);
    }

    public InternalTopic {
        if (!TopicNames.isInternal(name)) {
            throw new IllegalArgumentException(
                    "clients could write to topic '" + name + "': reserve the name in TopicNames");
        }
    }
}
