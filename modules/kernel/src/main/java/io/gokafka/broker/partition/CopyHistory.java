package io.gokafka.broker.partition;

import io.gokafka.api.record.RecordBatch;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Optional;

/**
 * What the log of a copy says of the copying. Immutable; a function of the log.
 *
 * @param note the last note
 * @param lastEpoch the source's leader epoch of the last offset, or {@link CopyNote#NO_EPOCH}. The note may name a later epoch already
 * @param hasRecords whether a record was copied
 * @param gapsBelow the offset after the last copied batch that lacks records for some of its offsets
 * @param seal where the copying ended; empty before the promotion began
 * @param isPromoted whether the log has the batch that completes the promotion
 */
public record CopyHistory(
        CopyNote note, int lastEpoch, boolean hasRecords, long gapsBelow, Optional<Seal> seal, boolean isPromoted) {
    /**
     * The end of the copying.
     *
     * @param endOffset the offset after the last copied one
     * @param abortedTransactions how many transactions were open there. The promotion aborts them
     */
    public record Seal(long endOffset, int abortedTransactions) {}

    /** The history before the log's first note is applied. */
    static CopyHistory beginningWith(CopyNote note) {
        return new CopyHistory(note, CopyNote.NO_EPOCH, false, 0, Optional.empty(), false);
    }

    /** The history after a note at an offset. */
    CopyHistory after(CopyNote next, long offset, int openTransactions) {
        Optional<Seal> sealed = seal.isEmpty() && next.stage() == CopyNote.Stage.SEALING
                ? Optional.of(new Seal(offset, openTransactions))
                : seal;
        return new CopyHistory(next, lastEpoch, hasRecords, gapsBelow, sealed, isPromoted);
    }

    /** The history after a batch that takes offsets; this object when nothing changes. */
    CopyHistory after(RecordBatch batch) {
        boolean hasGaps = batch.recordCount() <= batch.lastOffsetDelta();
        if (seal.isPresent() || (hasRecords && !hasGaps && lastEpoch == note.epoch())) {
            return this;
        }
        return new CopyHistory(
                note,
                note.epoch(),
                hasRecords || batch.recordCount() > 0,
                hasGaps ? batch.nextOffset() : gapsBelow,
                seal,
                false);
    }

    CopyHistory promoted() {
        return new CopyHistory(note, lastEpoch, hasRecords, gapsBelow, seal, true);
    }

    void write(DataOutputStream out) throws IOException {
        note.write(out);
        out.writeInt(lastEpoch);
        out.writeBoolean(hasRecords);
        out.writeLong(gapsBelow);
        out.writeBoolean(seal.isPresent());
        if (seal.isPresent()) {
            out.writeLong(seal.get().endOffset());
            out.writeInt(seal.get().abortedTransactions());
        }
        out.writeBoolean(isPromoted);
    }

    static CopyHistory read(DataInputStream in) throws IOException {
        return new CopyHistory(
                CopyNote.read(in),
                in.readInt(),
                in.readBoolean(),
                in.readLong(),
                in.readBoolean() ? Optional.of(new Seal(in.readLong(), in.readInt())) : Optional.empty(),
                in.readBoolean());
    }
}
