package io.gokafka.broker.tier;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.TieredObject;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Reads objects for the partitions of a broker. The feature tiering provides this.
 *
 * <p>No method waits. An empty result says that a download has begun, and {@code wake} runs when the caller should ask again. {@code wake} must
 * not block. Errors: {@link RequestException} with {@code STORAGE_ERROR}, which names a missing or damaged object. Threading: safe for use by
 * several threads.
 */
public interface TieredReads {
    /** Of a broker without the feature. */
    TieredReads NONE = new TieredReads() {
        @Override
        public Optional<Chunk> chunk(TierLog log, TieredObject object, long offset, Runnable wake) {
            throw missing();
        }

        @Override
        public OptionalLong firstAtTime(TierLog log, TieredObject object, long offset, long timestamp, Runnable wake) {
            throw missing();
        }

        @Override
        public Optional<List<TieredObject>> listed(TierLog log, TieredObject index, Runnable wake) {
            throw missing();
        }

        @Override
        public void readAhead(TierLog log, List<TieredObject> objects, long offset, long end) {}

        private RequestException missing() {
            return new RequestException(
                    ErrorCode.STORAGE_ERROR,
                    "the records are in tiered storage, and this broker runs without that feature");
        }
    };

    /** Verified batches in memory. The memory is counted until {@link #close}. */
    interface Chunk extends AutoCloseable {
        /** The batches that have records. The buffer is shared, and must not be moved. */
        ByteBuffer batches();

        /** The offset at which the next chunk begins. */
        long end();

        /** At least the aborted transactions that have a batch in this chunk, by their first offsets. */
        List<AbortedRange> aborted();

        /** Says that the reader needs this chunk no more after {@link #close}. */
        void finish();

        @Override
        void close();
    }

    /** The chunk that has an offset of an object's range. The caller closes the chunk. */
    Optional<Chunk> chunk(TierLog log, TieredObject object, long offset, Runnable wake);

    /** The first offset from {@code offset} on whose chunk has a record of a time or later; the object's end when there is none. */
    OptionalLong firstAtTime(TierLog log, TieredObject object, long offset, long timestamp, Runnable wake);

    /** The objects of an index. */
    Optional<List<TieredObject>> listed(TierLog log, TieredObject index, Runnable wake);

    /** Begins to download the first chunks from {@code offset} to {@code end}, if memory is free. {@code objects} begin with that offset's object. */
    void readAhead(TierLog log, List<TieredObject> objects, long offset, long end);
}
