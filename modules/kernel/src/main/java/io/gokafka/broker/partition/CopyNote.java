package io.gokafka.broker.partition;

import io.gokafka.api.record.ControlBatch;
import io.gokafka.api.record.InvalidBatchException;
import io.gokafka.api.record.RecordBatch;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * What the leader of a copy writes into the log, so that any later leader can go on: the value of a {@link ControlBatch.Type#SOURCE_EPOCH} batch.
 * A copy's log has a note before its first offset.
 *
 * @param stage how far the copy is
 * @param epoch the source's leader epoch of the batches that follow, or {@link #NO_EPOCH}
 * @param completeAt a time, in milliseconds since 1970, since which the copy needs no older tombstone or marker of the source: the copy was
 *     empty then, or has all that the source had then
 * @param dropsTransactions whether the open transactions are forgotten here. Their records must be below the log's start
 */
public record CopyNote(Stage stage, int epoch, long completeAt, boolean dropsTransactions) {
    /** The source's batches have no leader epoch, or none was copied yet. */
    public static final int NO_EPOCH = -1;

    private static final int SIZE = 1 + Integer.BYTES + Long.BYTES + 1;

    /** How far a copy is. */
    public enum Stage {
        /** The copy has not reached the source's end yet. */
        FIRST_PASS(0),
        /** The copy has reached the source's end at least once. */
        FOLLOWING(1),
        /** The source has lost records that were copied. Nothing more is copied. */
        DIVERGED(2),
        /** The promotion has begun. Nothing more is copied, as the next offsets go to markers that the source does not have. */
        SEALING(3);

        private final byte code;

        Stage(int code) {
            this.code = (byte) code;
        }

        private static Stage of(byte code) {
            return Arrays.stream(values())
                    .filter(stage -> stage.code == code)
                    .findFirst()
                    .orElseThrow(() -> new InvalidBatchException("stage " + code + " of a copy is unknown"));
        }
    }

    RecordBatch toBatch(long timestamp) {
        return new ControlBatch(ControlBatch.Type.SOURCE_EPOCH, bytes()).toBatch(timestamp);
    }

    private byte[] bytes() {
        return ByteBuffer.allocate(SIZE)
                .put(stage.code)
                .putInt(epoch)
                .putLong(completeAt)
                .put((byte) (dropsTransactions ? 1 : 0))
                .array();
    }

    /** @throws InvalidBatchException when the value is malformed */
    static CopyNote of(byte[] value) {
        if (value.length != SIZE) {
            throw new InvalidBatchException("the note of a copy has " + value.length + " bytes instead of " + SIZE);
        }
        ByteBuffer in = ByteBuffer.wrap(value);
        return new CopyNote(Stage.of(in.get()), in.getInt(), in.getLong(), in.get() != 0);
    }

    void write(DataOutputStream out) throws IOException {
        out.write(bytes());
    }

    static CopyNote read(DataInputStream in) throws IOException {
        return of(in.readNBytes(SIZE));
    }
}
