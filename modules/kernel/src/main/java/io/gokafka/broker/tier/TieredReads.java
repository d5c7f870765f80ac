package io.gokafka.broker.tier;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.TieredObject;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Reads objects for a broker's partitions. Provided by the tiering feature.
 *
 * <p>Only the methods that return the bytes of a {@link Chunk} may block. An empty result means that a download has started, and
 * {@code wake} runs when the caller should retry. {@code wake} must not block.
 *
 * <p>Errors: {@link RequestException} with {@code STORAGE_ERROR}, which identifies the missing or corrupt object.
 *
 * <p>Threading: thread-safe.
 */
public interface TieredReads {
    /** How long a caller that cannot retry waits for a download. Kafka uses the same timeout for a lookup by timestamp (KIP-1075). */
    Duration DOWNLOAD_TIMEOUT = Duration.ofSeconds(30);

    /** The implementation for a broker without the feature. */
    TieredReads NONE = new TieredReads() {
        @Override
        public Optional<Chunk> chunk(TierLog log, TieredObject object, long offset, Need need, Runnable wake) {
            throw missing();
        }

        @Override
        public OptionalLong firstAtTime(TierLog log, TieredObject object, long offset, long timestamp, Runnable wake) {
            throw missing();
        }

        @Override
        public void readAhead(TierLog log, List<TieredObject> objects, Chunk finished, long end) {}

        private RequestException missing() {
            return new RequestException(
                    ErrorCode.STORAGE_ERROR,
                    "the records are in tiered storage, but this broker is running without that feature");
        }
    };

    /** How urgently a reader needs a chunk that is not in memory. */
    enum Need {
        /** The reader cannot continue without the chunk. The download may evict other readers' chunks. */
        REQUIRED,
        /** The download only starts if there is spare memory. Otherwise the reader is not woken. */
        OPTIONAL,
        /** No download starts, and no failure is reported. */
        IF_CACHED;

        /** The maximum number of partitions for which one fetch starts downloads. */
        private static final int DOWNLOADS_OF_A_FETCH = 16;

        /** The need for a fetch's next partition, after {@code missing} partitions whose chunks are not in memory. */
        public static Need after(int missing) {
            if (missing == 0) {
                return REQUIRED;
            }
            return missing < DOWNLOADS_OF_A_FETCH ? OPTIONAL : IF_CACHED;
        }
    }

    /** Verified batches. An open chunk that is not being used may be evicted in favor of other readers. Not thread-safe. */
    interface Chunk extends AutoCloseable {
        /**
         * The batches that contain records. The buffer is shared, so its position and limit must not be changed. Blocks for a new download
         * if the chunk has been evicted.
         */
        ByteBuffer batches();

        /** Writes a range of {@link #batches}, and may block like that method. Returns the number of bytes that the channel accepted. */
        int transferTo(int position, int bytes, WritableByteChannel target) throws IOException;

        /** The offset at which the chunk starts. */
        long from();

        /** The offset at which the next chunk starts. */
        long end();

        /** The aborted transactions that have a batch in this chunk, and possibly others, ordered by first offset. */
        List<AbortedRange> aborted();

        /** Signals that the reader will no longer need this chunk after {@link #close}. */
        void finish();

        @Override
        void close();
    }

    /** Returns the chunk that contains an offset within an object's range. The caller must close it. */
    Optional<Chunk> chunk(TierLog log, TieredObject object, long offset, Need need, Runnable wake);

    /**
     * The first offset at or after {@code offset} whose chunk has a record at or after the timestamp, or the object's end if there is none.
     */
    OptionalLong firstAtTime(TierLog log, TieredObject object, long offset, long timestamp, Runnable wake);

    /**
     * Starts prefetching the chunks after a finished one, at the reader's pace and up to offset {@code end}. {@code objects} contain those
     * chunks.
     */
    void readAhead(TierLog log, List<TieredObject> objects, Chunk finished, long end);
}
