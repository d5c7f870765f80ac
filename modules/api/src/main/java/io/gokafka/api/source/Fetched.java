package io.gokafka.api.source;

import io.gokafka.api.record.RecordBatch;
import java.util.List;
import java.util.UUID;

/** What a {@link SourceReader} has found at a position. */
public sealed interface Fetched {
    /**
     * Whole batches in the order of their offsets, or none. The first batch ends after the position, but may begin before or after it.
     * Compaction leaves gaps, and batches without records. The checksums are not checked. The caller owns the bytes and may change them.
     *
     * @param batches each with the source's base offset and leader epoch
     * @param start the partition's first offset
     * @param stableEnd the last stable offset
     * @param end the high watermark; after a change of the leader it can be below the position for a moment
     */
    record Batches(List<RecordBatch> batches, long start, long stableEnd, long end) implements Fetched {
        public Batches {
            batches = List.copyOf(batches);
        }
    }

    /** The position is below the partition's first offset {@code start}. */
    record BeforeStart(long start) implements Fetched {}

    /** The source has lost records below the position. The source's log and the copy agree at most up to {@code endOffset}. */
    record Diverged(long endOffset) implements Fetched {}

    /** The topic was deleted and created again, and has the id {@code topicId} now. */
    record Recreated(UUID topicId) implements Fetched {}

    /** The batch at {@code offset} is older than format v2, too large, or malformed; {@code reason} says which. */
    record Unreadable(long offset, String reason) implements Fetched {}

    /** The source has refused, or has not answered. */
    record Failed(SourceException failure) implements Fetched {}
}
