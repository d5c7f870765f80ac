package io.gokafka.tck.source;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.source.Source;
import java.util.Map;

/** A cluster that {@link SourceContract} fills, and reads through the plugin under test. Each change is complete when its method returns. */
public interface SourceCluster {
    /** Opens the plugin's source for this cluster. The contract closes it. */
    Source connect();

    /** Creates a topic. */
    void createTopic(String name, int partitions, Map<String, String> settings);

    /** Deletes a topic. */
    void deleteTopic(String name);

    /** Appends a batch with one record. */
    void append(TopicPartition partition, String value);

    /** Appends one record in a transaction that stays open, and returns the action that aborts the transaction. */
    Runnable beginTransaction(TopicPartition partition, String value);

    /** Deletes the records below an offset. */
    void deleteBefore(TopicPartition partition, long offset);

    /** Commits an offset for a group without members. */
    void commit(String group, TopicPartition partition, long offset, String metadata);

    /** Creates a share group with a start offset and settings. Returns false when the cluster has no share groups. */
    default boolean createQueue(String group, TopicPartition partition, long start, Map<String, String> settings) {
        return false;
    }
}
