package io.gokafka.api.source;

import io.gokafka.api.TopicPartition;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;

/**
 * Reads batches of many partitions, up to their high watermarks, with aborted and open transactions, with markers, and with delayed records.
 *
 * <p><b>What the caller may assume.</b> A reader gives batches only when they continue the caller's copy. The reader checks the topic's id
 * and, after each change of the source's leader, the end of {@link Position#lastEpoch()}. <b>Threading.</b> One thread at a time calls
 * {@link #fetch}. Any thread may call {@link #close}.
 */
public interface SourceReader extends AutoCloseable {
    /** The largest batch that a reader must be able to give, in bytes. */
    int MAX_BATCH_BYTES = 32 << 20;

    /**
     * Returns as soon as some partitions have something to tell. A partition without an entry in the result has no news yet. An idle partition
     * gets an empty {@link Fetched.Batches} about once in {@code maxWait}, so the caller learns its bounds. Failures are entries, not exceptions.
     *
     * <p>A request to a slow broker stays under way between calls, and delays no other broker's partitions. The next call gives its answer if
     * that call asks for the same position. A partition that a call leaves out may wait for up to {@code maxWait} when it is wanted again.
     *
     * @param positions the partitions that are wanted now
     * @param maxBytes bounds the batches under way and in the result; each broker of the source may exceed its share by one batch
     * @param maxWait how long to wait for records
     */
    Map<TopicPartition, Fetched> fetch(Map<TopicPartition, Position> positions, int maxBytes, Duration maxWait);

    /** Closes the reader's connections. */
    @Override
    void close();

    /**
     * Where a copy ends.
     *
     * @param topicId the id of the topic that was copied, or {@link SourceTopics#NO_ID} for no check
     * @param offset the next offset to read
     * @param lastEpoch the source's leader epoch in the last batch that was copied, or {@link SourceLogs#NO_EPOCH} for no check. When
     *     the copy ends with a gap, the epoch of the batch after the gap: the earlier epoch may have ended inside the gap
     */
    record Position(UUID topicId, long offset, int lastEpoch) {}
}
