package io.gokafka.broker.partition.state;

import io.gokafka.api.record.CompactionMark;
import io.gokafka.api.record.ControlBatch;
import io.gokafka.api.record.InvalidBatchException;
import io.gokafka.api.record.LogStart;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.broker.codec.StoredInput;
import io.gokafka.broker.compaction.CompactionHistory;
import io.gokafka.broker.tier.TierCodec;
import io.gokafka.broker.tier.TierList;
import io.gokafka.common.topic.KeyStamp;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.InstantSource;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The state derived from a partition's log: producers, idempotency keys, transactions, the log start offset, and the compaction, mirroring and tiering state.
 * It reflects every applied entry, committed or not. Its serialized image is the partition's snapshot.
 *
 * <p>Threading: for one thread at a time, although other threads may read the producer, key and transaction tables.
 */
final class PartitionState {
    private static final byte FIRST_VERSION = 1;
    private static final byte SECOND_VERSION = 2;
    private static final byte THIRD_VERSION = 3;

    /** The version with transactions. Written only when there are transactions, because brokers of earlier versions cannot read it. */
    private static final byte VERSION = 4;

    /** The {@link CopyHistory}, followed by an image of version 3 or 4. Only written for logs that were written as a copy. */
    private static final byte COPY_VERSION = 5;

    /** The list of tiered objects, followed by an image of version 3, 4 or 5. Only written for logs that have been tiered. */
    private static final byte TIER_VERSION = 6;

    /** The {@link KeyTable}, followed by an image of version 3 to 6. Only written for logs with keys, which need feature level 20. */
    private static final byte KEYS_VERSION = 7;

    private final InstantSource clock;
    private final IntPredicate hasMemoryForKey;
    private final KeyTable keys = new KeyTable();
    private final TransactionTable transactions = new TransactionTable();
    private final ProducerTable producers = new ProducerTable(transactions);

    /** The log start offset, including uncommitted deletions. Applying a batch never lowers it. */
    private long logStart;

    private CompactionHistory compaction = CompactionHistory.NONE;

    /** Null until the first {@link CopyNote} is applied. Kept after the promotion. */
    private @Nullable CopyHistory copy;

    /** The tiered objects, including uncommitted changes. Once the list has changed, its start is kept at or above {@link #logStart}. */
    private TierList tier = TierList.NONE;

    PartitionState(InstantSource clock) {
        this(clock, _ -> true);
    }

    /** @param hasMemoryForKey whether a key table of a given size may grow */
    PartitionState(InstantSource clock, IntPredicate hasMemoryForKey) {
        this.clock = clock;
        this.hasMemoryForKey = hasMemoryForKey;
    }

    KeyTable keys() {
        return keys;
    }

    ProducerTable producers() {
        return producers;
    }

    TransactionTable transactions() {
        return transactions;
    }

    /** The first offset that clients see, once the entry that says so is committed. */
    long logStart() {
        return logStart;
    }

    /** The compaction marks, including uncommitted ones. */
    CompactionHistory compaction() {
        return compaction;
    }

    /** The mirroring state; null if the log was never written as a copy. */
    @Nullable CopyHistory copy() {
        return copy;
    }

    /** The objects in tiered storage, including uncommitted changes. */
    TierList tier() {
        return tier;
    }

    /** Applies one more batch of the log. */
    void apply(RecordBatch batch) {
        if (batch.isTransactional()) {
            transactions.onAppend(batch);
        }
        boolean isWritable = copy == null || copy.isPromoted();
        if (KeyStamp.isOn(batch)) {
            if (isWritable) {
                keys.onAppend(batch, clock.millis(), hasMemoryForKey.test(keys.size()));
            }
        } else if (isWritable || isInOpenTransaction(batch)) {
            // A replay may run before other brokers have corrected this broker's clock, which may be behind.
            producers.onAppend(batch, Math.max(clock.millis(), batch.maxTimestamp()));
        } else {
            producers.forget(batch.producerId());
        }
        // The aborted transactions stay: readers may read below the new start until that start is committed.
        LogStart.of(batch).ifPresent(start -> startAt(start.offset()));
        CompactionMark.of(batch).ifPresent(this::compact);
        if (!batch.takesOffsets()) {
            applyControl(batch);
        } else if (copy != null) {
            copy = copy.after(batch);
        }
    }

    /** Producers never write to a copy, so it only tracks those with open transactions. A long source history then costs no memory. */
    private static boolean isInOpenTransaction(RecordBatch batch) {
        return batch.isTransactional() && !batch.isControl();
    }

    private void applyControl(RecordBatch batch) {
        ControlBatch control = ControlBatch.of(batch);
        if (control.type() == ControlBatch.Type.SOURCE_EPOCH) {
            CopyNote note = CopyNote.of(control.value());
            if (note.dropsTransactions()) {
                transactions.dropOpen();
            }
            CopyHistory before = copy == null ? CopyHistory.beginningWith(note) : copy;
            copy = before.after(note, batch.baseOffset(), transactions.openCount());
        } else if (control.type() == ControlBatch.Type.PROMOTED && copy != null) {
            // Older versions kept the source's producers. A new batch must not be mistaken for a duplicate of theirs.
            producers.clear();
            copy = copy.promoted();
        } else if (control.type() == ControlBatch.Type.TIERED) {
            tier = tier.after(TierCodec.change(control.value()));
            startAt(tier.start());
        } else if (control.type() == ControlBatch.Type.KEYS_SEALED) {
            keys.onSeal(control);
        }
    }

    private void startAt(long offset) {
        logStart = Math.max(logStart, offset);
        if (tier.changes() > 0 && tier.start() < logStart) {
            tier = tier.startingAt(logStart);
        }
    }

    private void compact(CompactionMark mark) {
        compaction = compaction.after(mark);
        transactions.endedBelow(mark.upTo(), producers);
    }

    /** The state as bytes. */
    byte[] image() {
        boolean transactional = !transactions.isEmpty() || producers.hasTransactional();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(
                2048 + 160 * producers.size() + 22 * keys.size() + 32 * transactions.abortedCount());
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            if (!keys.isBlank()) {
                out.writeByte(KEYS_VERSION);
                keys.write(out);
            }
            if (tier.changes() > 0) {
                byte[] list = TierCodec.toBytes(tier);
                out.writeByte(TIER_VERSION);
                out.writeInt(list.length);
                out.write(list);
            }
            if (copy != null) {
                out.writeByte(COPY_VERSION);
                copy.write(out);
            }
            out.writeByte(transactional ? VERSION : THIRD_VERSION);
            out.writeLong(logStart);
            compaction.write(out);
            producers.write(out, transactional);
            if (transactional) {
                transactions.write(out);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    /** Replaces the state with the contents of an image. An empty image stands for an empty log. */
    void restore(byte[] image) {
        producers.clear();
        keys.clear();
        transactions.clear();
        logStart = 0;
        compaction = CompactionHistory.NONE;
        copy = null;
        tier = TierList.NONE;
        if (image.length == 0) {
            return;
        }
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(image))) {
            byte version = in.readByte();
            if (version == KEYS_VERSION) {
                keys.read(in);
                version = in.readByte();
            }
            if (version == TIER_VERSION) {
                tier = TierCodec.list(StoredInput.bytes(in));
                version = in.readByte();
            }
            if (version == COPY_VERSION) {
                copy = CopyHistory.read(in);
                version = in.readByte();
            }
            switch (version) {
                case FIRST_VERSION -> producers.readFirstVersion(in, clock.millis());
                case SECOND_VERSION -> {
                    logStart = in.readLong();
                    producers.read(in, false);
                }
                case THIRD_VERSION, VERSION -> {
                    logStart = in.readLong();
                    compaction = CompactionHistory.read(in);
                    producers.read(in, version == VERSION);
                    if (version == VERSION) {
                        transactions.read(in);
                    }
                }
                default ->
                    throw new IllegalStateException("partition snapshot has version " + version + ", not " + VERSION);
            }
            StoredInput.end(in);
        } catch (IOException | InvalidBatchException e) {
            throw StoredInput.damaged("a partition snapshot", e);
        }
    }
}
