package io.gokafka.api.source;

import io.gokafka.api.TopicPartition;
import java.util.Collection;
import java.util.Map;
import java.util.UUID;

/** The records of a {@link Source}. Only the leaders of partitions are asked. */
public interface SourceLogs {
    /** Stands for an unknown leader epoch. */
    int NO_EPOCH = -1;

    /**
     * Makes a reader with connections of its own. Nothing is connected yet.
     *
     * @param clusterId the {@linkplain SourceTopics#clusterId id} of the cluster to read. While another cluster answers at the source's
     *     addresses, the reader gives only {@link Fetched.Failed}
     */
    SourceReader openReader(String clusterId);

    /** Where the partitions start and end now. The result has an entry for each partition. */
    Map<TopicPartition, Outcome<Bounds>> bounds(Collection<TopicPartition> partitions);

    /**
     * Where the records of leader epochs end (KIP-320). The result has an entry for each partition.
     *
     * @param epochs for each partition, the epoch in question
     */
    Map<TopicPartition, Outcome<EpochEnd>> endsOfEpochs(Map<TopicPartition, Integer> epochs);

    /**
     * The offsets of a partition.
     *
     * @param topicId the topic's id, or {@link SourceTopics#NO_ID}
     * @param start the first offset
     * @param stableEnd the last stable offset; below {@code end} while a transaction is open
     * @param end the high watermark
     */
    record Bounds(UUID topicId, long start, long stableEnd, long end) {}

    /**
     * The end of a leader epoch.
     *
     * @param epoch the latest epoch up to the one in question that the log knows, or {@link #NO_EPOCH}
     * @param endOffset the offset after the last record of that epoch; -1 when the source knows no such epoch
     */
    record EpochEnd(int epoch, long endOffset) {}
}
