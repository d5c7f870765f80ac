package io.gokafka.common.storage;

import io.gokafka.api.record.InvalidBatchException;
import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.api.storage.EntryPosition;
import io.gokafka.api.storage.LogSlice;
import io.gokafka.api.storage.OffsetOutOfRangeException;
import io.gokafka.api.storage.PartitionLog;
import io.gokafka.api.storage.StorageException;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * Verifies that consecutive entries read from a log are what was written. Each batch must match its checksum. Since the checksum covers
 * neither the base offset nor the term, each batch must also begin at the offset where the previous one ends, and have the term that the
 * log reports for its index. This works on the output of any storage engine, so only the log's own record of where its terms begin has to
 * be trusted.
 *
 * <p><b>Threading.</b> Not thread-safe; the log may change concurrently.
 */
public final class EntryVerifier {
    private static final long GONE = -1;

    private final PartitionLog log;
    private final BatchStream stream = new BatchStream(this::batch);
    private long index;
    private long offset;

    /**
     * Creates a verifier that starts at an entry.
     *
     * @param first the entry's position, as reported by the log
     */
    public EntryVerifier(PartitionLog log, EntryPosition first) {
        this.log = log;
        this.index = first.index();
        this.offset = first.baseOffset();
    }

    /**
     * Reads entries and verifies them; see {@link PartitionLog#readEntries} for the limits.
     *
     * @throws CorruptLogException if they are corrupt
     * @throws OffsetOutOfRangeException as for {@code readEntries}, or if they were dropped during the read
     */
    public static EntryRun read(PartitionLog log, long fromIndex, long toIndex, int maxBytes) {
        Optional<PlacedSlice> read =
                PlacedSlice.of(() -> log.entryAtIndex(fromIndex), () -> log.readEntries(fromIndex, toIndex, maxBytes));
        if (read.isEmpty()) {
            return new EntryRun(fromIndex, ByteBuffer.allocate(0));
        }
        try (LogSlice slice = read.get().slice()) {
            ByteBuffer bytes = new EntryVerifier(log, read.get().first()).copy(slice);
            return new EntryRun(read.get().first().index(), bytes);
        }
    }

    /** The index of the next expected entry. */
    public long nextIndex() {
        return index;
    }

    /** The offset at which the next entry must begin. */
    public long nextOffset() {
        return offset;
    }

    /**
     * Verifies the next entries, reading them in small chunks; the slice stays open.
     *
     * @throws CorruptLogException if they are corrupt
     * @throws StorageException if they cannot be read
     */
    public void verify(LogSlice slice) {
        try (ReadBuffer buffer = ReadBuffer.take()) {
            for (int at = 0; at < slice.size(); at += ReadBuffer.BYTES) {
                ByteBuffer chunk = buffer.upTo(slice.size() - at);
                slice.read(at, chunk);
                accept(chunk.flip());
            }
            finish();
        }
    }

    /**
     * Copies the next entries to the heap and verifies the copy; the slice stays open.
     *
     * @throws CorruptLogException if they are corrupt
     * @throws StorageException if they cannot be read
     */
    public ByteBuffer copy(LogSlice slice) {
        ByteBuffer bytes = slice.toBuffer();
        accept(bytes.duplicate());
        finish();
        return bytes;
    }

    private void accept(ByteBuffer bytes) {
        try {
            stream.write(bytes);
        } catch (InvalidBatchException e) {
            throw damaged(String.valueOf(e.getMessage()));
        }
    }

    private void finish() {
        if (!stream.isBetweenBatches()) {
            throw damaged("it ends in the middle of a batch");
        }
    }

    private void batch(long baseOffset, long nextOffset, int term, int entries) {
        if (baseOffset != offset || nextOffset < baseOffset) {
            throw new InvalidBatchException("it claims offsets " + baseOffset + " to " + (nextOffset - 1));
        }
        long known = log.termAt(index);
        if (known != GONE && known != term) {
            throw new InvalidBatchException("it claims term " + term + ", not " + known);
        }
        index += entries;
        offset = nextOffset;
    }

    private CorruptLogException damaged(String how) {
        return new CorruptLogException("entry " + index + " at offset " + offset + " is damaged: " + how);
    }
}
