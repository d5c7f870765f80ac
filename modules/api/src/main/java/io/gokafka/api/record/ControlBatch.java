package io.gokafka.api.record;

import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A batch that the cluster itself writes to a log. Like Kafka's control batches, it has one record whose key is a version and a type, two
 * bytes each. Batches that end a transaction take one offset each, as in Kafka, and consumers skip them. Batches internal to replication
 * take no offsets: clients never see them, and only a partition's records determine its offsets.
 *
 * @param type the type of the batch
 * @param value the payload, as defined by its writer
 */
public record ControlBatch(Type type, byte[] value) {
    private static final short VERSION = 0;

    /** The types of Kafka's {@code ControlRecordType} that are used here, and those that Kafka does not have. */
    public enum Type {
        /** A transaction was aborted. */
        ABORT(0, true),
        /** A transaction was committed. */
        COMMIT(1, true),
        /** The first entry of a new leader's term. */
        LEADER_CHANGE(2, false),
        /** The replicas of the group changed. */
        VOTERS(6, false),
        /** Sets a new log start offset; see {@link LogStart}. The code is well clear of Kafka's codes. */
        LOG_START(100, false),
        /** The log is to be compacted: see {@link CompactionMark}. */
        COMPACTION(101, false),
        /** The log mirrors another cluster's partition. The value holds the source's leader epoch and the mirror's progress. */
        SOURCE_EPOCH(102, false),
        /** The log is no longer a mirror: the mirrored producers are forgotten, and clients may write. */
        PROMOTED(103, false),
        /** The list of the partition's objects in tiered storage changes. */
        TIERED(104, false),
        /** Partitions were added to the topic, so requests with new idempotency keys must use the partition count in the value. */
        KEYS_SEALED(105, false);

        private final short code;
        private final boolean takesOffset;

        Type(int code, boolean takesOffset) {
            this.code = (short) code;
            this.takesOffset = takesOffset;
        }

        /** Whether a batch of this type takes an offset. */
        public boolean takesOffset() {
            return takesOffset;
        }

        private static Type ofCode(int code) {
            for (Type type : values()) {
                if (type.code == code) {
                    return type;
                }
            }
            throw new InvalidBatchException("unknown control record type " + code);
        }
    }

    /** Encodes this as a batch with one record. */
    public RecordBatch toBatch(long timestamp) {
        return builder(timestamp).build();
    }

    RecordBatchBuilder builder(long timestamp) {
        byte[] key =
                ByteBuffer.allocate(4).putShort(VERSION).putShort(type.code).array();
        return new RecordBatchBuilder(RecordBatch.HEADER_SIZE + 32 + value.length)
                .control(type.takesOffset())
                .append(timestamp, key, value, List.of());
    }

    /**
     * Decodes a control batch.
     *
     * @throws InvalidBatchException if the batch is not a control batch of a known type
     */
    public static ControlBatch of(RecordBatch batch) {
        List<Record> records = batch.isControl() ? batch.records() : List.of();
        byte @Nullable [] key = records.size() == 1 ? records.getFirst().key() : null;
        byte @Nullable [] value = records.size() == 1 ? records.getFirst().value() : null;
        if (key == null || key.length < 4 || value == null) {
            throw new InvalidBatchException("not a control batch: " + batch);
        }
        return new ControlBatch(Type.ofCode(ByteBuffer.wrap(key).getShort(2)), value);
    }
}
