package io.gokafka.storage.rocksdb.shared;

import io.gokafka.api.record.InvalidBatchException;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.api.storage.EntryPosition;
import io.gokafka.api.storage.Finding;
import io.gokafka.api.storage.LogSlice;
import io.gokafka.api.storage.VerifyListener;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * Reads all entries of a log, and checks each batch against its checksum, the index and the log's terms. Single use, and not thread-safe.
 */
final class LogVerification {
    private final LogImage log;
    private final LogReader reader;
    private final LogFolder folder;
    private final VerifyListener listener;
    private long index;
    private long offset;

    /** Unreadable entries come in runs of thousands, and each run is reported as one finding. */
    private boolean isAfterUnreadable;

    LogVerification(LogImage log, LogReader reader, LogFolder folder, VerifyListener listener) {
        this.log = log;
        this.reader = reader;
        this.folder = folder;
        this.listener = listener;
        this.index = log.layout().firstIndex();
        this.offset = log.layout().startOffset();
    }

    void run() {
        while (index <= log.layout().lastIndex()) {
            try {
                ByteBuffer bytes = read();
                var _ = reader.walkFrom(index, walk -> check(walk, bytes));
                isAfterUnreadable = false;
            } catch (CorruptLogException e) {
                if (!isAfterUnreadable) {
                    listener.found(Finding.damaged("cannot read entry " + index + ": " + e.getMessage())
                            .of(index, offset));
                }
                isAfterUnreadable = true;
                index++;
            }
        }
    }

    /** Reads the next entries, or just one when close to unreadable bytes. */
    private ByteBuffer read() {
        if (!isAfterUnreadable) {
            try {
                return read(Run.MAX_BYTES);
            } catch (CorruptLogException _) {
                // The first entry alone may still be readable.
            }
        }
        return read(1);
    }

    private ByteBuffer read(int maxBytes) {
        try (LogSlice slice = reader.readEntries(index, Long.MAX_VALUE, maxBytes)) {
            return slice.toBuffer();
        }
    }

    private boolean check(EntryWalk walk, ByteBuffer bytes) {
        int at = 0;
        do {
            EntryPosition entry = walk.entry();
            flaw(entry, bytes.slice(at, entry.sizeInBytes()))
                    .ifPresent(flaw -> listener.found(Finding.damaged(
                                    folder.file(Place.file(walk.place())),
                                    "entry " + entry.index() + " of log " + log.id() + ": " + flaw)
                            .at(Place.position(walk.place()))
                            .of(entry.index(), entry.baseOffset())));
            listener.checked(entry.sizeInBytes());
            at += entry.sizeInBytes();
            index = entry.nextIndex();
            offset = entry.nextOffset();
        } while (at < bytes.limit() && walk.next());
        return true;
    }

    private Optional<String> flaw(EntryPosition entry, ByteBuffer bytes) {
        try {
            RecordBatch batch = RecordBatch.at(bytes);
            if (!batch.crcMatches()) {
                return Optional.of("batch checksum mismatch");
            }
            EntryPosition found = new EntryPosition(
                    entry.index(),
                    batch.leaderEpoch(),
                    batch.baseOffset(),
                    batch.nextOffset(),
                    batch.maxTimestamp(),
                    batch.sizeInBytes(),
                    batch.entries());
            if (!found.equals(entry)) {
                return Optional.of("the batch contains " + found + ", but the index expects " + entry);
            }
            return isAfterUnreadable || entry.baseOffset() == offset
                    ? Optional.empty()
                    : Optional.of("the previous entry ends at offset " + offset);
        } catch (InvalidBatchException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }
}
