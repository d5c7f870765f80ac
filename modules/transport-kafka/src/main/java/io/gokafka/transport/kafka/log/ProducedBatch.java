package io.gokafka.transport.kafka.log;

import io.gokafka.api.record.InvalidBatchException;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.request.TransactionRef;
import io.gokafka.transport.kafka.api.SkippedBatch;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.jspecify.annotations.Nullable;

/**
 * Extracts the single batch that a partition's records must consist of, and reports the same errors as Kafka for anything else. The
 * checksum is left to the broker, unless another error would mask a checksum mismatch.
 */
final class ProducedBatch {
    /** From this version on, the first batch adds its partition to the transaction (KIP-890). */
    static final short JOINS_SINCE = 12;

    /** The size of the base offset and length fields, in every format. */
    private static final int OVERHEAD = 12;

    /** The size up to and including the magic byte. */
    private static final int PREFIX = 17;

    /** The size of the smallest record in the oldest format, excluding {@link #OVERHEAD}. */
    private static final int MIN_BYTES = 14;

    private static final int LARGE_REQUEST = 2 << 20;

    private static final int MAGIC = 16;
    private static final int ATTRIBUTES = 21;
    private static final int COMPRESSION_MASK = 7;
    private static final int ZSTD = 4;
    private static final int ZSTD_SINCE = 7;

    private ProducedBatch() {}

    /**
     * Extracts the batch. It shares the request's buffer, unless the request is large.
     *
     * @param version the Produce API version
     */
    static RecordBatch of(@Nullable BaseRecords records, short version) {
        ByteBuffer bytes = records instanceof MemoryRecords memory ? memory.buffer() : ByteBuffer.allocate(0);
        int size = sizeOfNext(bytes);
        if (size == 0) {
            throw SkippedBatch.in(bytes).map(ProducedBatch::skipped).orElseGet(() -> notOne(version));
        }
        if (bytes.get(bytes.position() + MAGIC) != 2) {
            throw invalid("Produce version " + version + " only supports record batches with magic 2");
        }
        checkCompression(bytes, version);
        // A partial batch after the first is dropped, as in Kafka.
        if (sizeOfNext(bytes.duplicate().position(bytes.position() + size)) > 0) {
            throw notOne(version);
        }
        RecordBatch batch = view(released(bytes.slice(bytes.position(), size)));
        checkHeader(batch);
        return batch;
    }

    /** The log retains a batch until all replicas have it, and one small batch must not pin a large request in memory. */
    @SuppressWarnings("ByteBufferBackingArray") // only the array's length is used
    private static ByteBuffer released(ByteBuffer batch) {
        int request = batch.hasArray() ? batch.array().length : 0;
        return request > LARGE_REQUEST && batch.remaining() < request / 2
                ? ByteBuffer.allocate(batch.remaining()).put(batch).flip()
                : batch;
    }

    /** The size in bytes of the batch at the current position; 0 if it is missing or incomplete. */
    private static int sizeOfNext(ByteBuffer bytes) {
        if (bytes.remaining() < OVERHEAD) {
            return 0;
        }
        int length = bytes.getInt(bytes.position() + Long.BYTES);
        if (length < MIN_BYTES) {
            throw new RefusedBatchException(Errors.CORRUPT_MESSAGE, "invalid batch length of " + length + " bytes");
        }
        if (bytes.remaining() < PREFIX) {
            return 0;
        }
        byte magic = bytes.get(bytes.position() + MAGIC);
        if (magic < 0 || magic > 2) {
            throw new RefusedBatchException(Errors.CORRUPT_MESSAGE, "invalid magic byte " + magic);
        }
        return bytes.remaining() - OVERHEAD < length ? 0 : OVERHEAD + length;
    }

    private static void checkCompression(ByteBuffer bytes, short version) {
        boolean hasAttributes = bytes.remaining() >= ATTRIBUTES + Short.BYTES;
        if (hasAttributes
                && version < ZSTD_SINCE
                && (bytes.getShort(bytes.position() + ATTRIBUTES) & COMPRESSION_MASK) == ZSTD) {
            throw new RefusedBatchException(
                    Errors.UNSUPPORTED_COMPRESSION_TYPE,
                    "Produce version " + version + " does not support zstd, which requires version " + ZSTD_SINCE
                            + " or later");
        }
    }

    private static RecordBatch view(ByteBuffer bytes) {
        try {
            return RecordBatch.at(bytes);
        } catch (InvalidBatchException e) {
            throw new RefusedBatchException(Errors.CORRUPT_MESSAGE, String.valueOf(e.getMessage()));
        }
    }

    private static void checkHeader(RecordBatch batch) {
        if (batch.baseOffset() != 0) {
            throw invalid("the base offset of a produced batch must be 0, not " + batch.baseOffset());
        }
        boolean countsAreWrong = batch.recordCount() <= 0 || batch.lastOffsetDelta() != batch.recordCount() - 1;
        if (!countsAreWrong && !batch.isControl()) {
            return;
        }
        checkChecksum(batch);
        if (countsAreWrong) {
            throw invalid("a batch of " + batch.recordCount() + " records cannot have a last offset delta of "
                    + batch.lastOffsetDelta());
        }
        throw invalid("clients are not allowed to write control records");
    }

    private static void checkChecksum(RecordBatch batch) {
        if (!batch.crcMatches()) {
            throw new RefusedBatchException(Errors.CORRUPT_MESSAGE, "batch checksum mismatch");
        }
    }

    /**
     * The transaction that a batch belongs to, if any.
     *
     * @param transactionalId the request's transactional ID
     * @param version the Produce API version
     */
    static Optional<TransactionRef> transaction(RecordBatch batch, @Nullable String transactionalId, short version) {
        if (!batch.isTransactional()) {
            return Optional.empty();
        }
        if (transactionalId == null) {
            checkChecksum(batch);
            throw new RefusedBatchException(
                    Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED,
                    "the batch is transactional, but the request has no transactional ID");
        }
        return Optional.of(new TransactionRef(transactionalId, version >= JOINS_SINCE));
    }

    private static RefusedBatchException skipped(SkippedBatch reason) {
        return switch (reason) {
            // The code that an overloaded partition gets too, because every client retries it.
            case NO_ROOM ->
                new RefusedBatchException(
                        Errors.NOT_LEADER_OR_FOLLOWER,
                        "the request is too large for the broker's heap; retry this batch");
            case TOO_LARGE ->
                new RefusedBatchException(
                        Errors.MESSAGE_TOO_LARGE,
                        "the batch is too large for the broker's heap; send smaller batches, or raise GOKAFKA_HEAP");
        };
    }

    private static RefusedBatchException notOne(short version) {
        return invalid("Produce version " + version + " requires exactly one batch per partition");
    }

    private static RefusedBatchException invalid(String message) {
        return new RefusedBatchException(Errors.INVALID_RECORD, message);
    }
}
