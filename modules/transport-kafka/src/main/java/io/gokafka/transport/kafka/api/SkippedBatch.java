package io.gokafka.transport.kafka.api;

import java.nio.ByteBuffer;
import java.util.Optional;

/** The placeholder for a batch that was not read into memory. A client that sends one itself merely gets the same error. */
public enum SkippedBatch {
    /** The request's other batches took the memory, so a retry can succeed. */
    NO_ROOM,

    /** The batch alone exceeds the memory for a request. */
    TOO_LARGE;

    /** The size of a placeholder, which is too small for any batch. */
    public static final int BYTES = Long.BYTES;

    /** The bytes that stand in for the batch. */
    public long placeholder() {
        return this == NO_ROOM ? Long.MIN_VALUE + 1 : Long.MIN_VALUE + 2;
    }

    /** Recognizes a placeholder in a partition's records, without moving the buffer's position. */
    public static Optional<SkippedBatch> in(ByteBuffer records) {
        if (records.remaining() == BYTES) {
            for (SkippedBatch reason : values()) {
                if (records.getLong(records.position()) == reason.placeholder()) {
                    return Optional.of(reason);
                }
            }
        }
        return Optional.empty();
    }
}
