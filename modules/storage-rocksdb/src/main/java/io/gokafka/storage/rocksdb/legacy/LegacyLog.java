package io.gokafka.storage.rocksdb.legacy;

import io.gokafka.api.LogId;
import io.gokafka.api.record.InvalidBatchException;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.api.storage.LogBounds;
import io.gokafka.api.storage.LogInspection;
import io.gokafka.api.storage.LogSegment;
import io.gokafka.api.storage.LogSlice;
import io.gokafka.api.storage.SalvageListener;
import io.gokafka.api.storage.Snapshot;
import io.gokafka.api.storage.StoredSegment;
import io.gokafka.api.storage.TermStart;
import io.gokafka.api.storage.Vote;
import io.gokafka.api.storage.support.LogChecks;
import io.gokafka.api.storage.support.TermTable;
import io.gokafka.common.storage.SnapshotCodec;
import io.gokafka.common.storage.VoteCodec;
import io.gokafka.storage.rocksdb.legacy.LegacyDatabase.Family;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * One log in a legacy database. Each log has a number, and each of its segments a serial. Numbers are big-endian.
 *
 * <pre>
 * family     key                   value
 * default    'L' name              number
 *            'S' number            first index, start offset, previous term, bytes dropped from the first segment
 *            'P' number index      a segment: serial, base offset, size, highest timestamp
 *            'T' number index      the start of a term: term, offset
 *            'V' number            the vote
 * positions  number serial index   see {@link Position}; a hole is keyed by its first index
 * entries    number serial index   the batch
 * snapshots  number                the snapshot
 * </pre>
 *
 * <p>Writes were atomic, so there is no torn tail, and any inconsistency is corruption. Not thread-safe.
 */
final class LegacyLog implements LogInspection {
    /** A segment. For the active one, the size and timestamp are in the position of its last entry instead. */
    private record Piece(int serial, long baseOffset, long size, long highestTime) {}

    /** An entry's place in the log, with the highest timestamp and the size of its segment up to and including the entry. */
    private record Position(long index, long nextIndex, long nextOffset, long term, long highestTime, long end) {
        static Position decode(ByteBuffer in) {
            long index = in.getLong(48);
            return new Position(
                    index,
                    index + in.getInt(12),
                    in.getLong(16) + in.getInt(8),
                    in.getInt(0),
                    in.getLong(32),
                    in.getLong(40));
        }
    }

    private final LegacyDatabase database;
    private final LogId name;
    private final int number;
    private final long firstIndex;
    private final long startOffset;
    private final long dropped;
    private final TermTable terms;

    /** By first index. The first segment may start before the log does. */
    private final NavigableMap<Long, Piece> pieces = new TreeMap<>();

    LegacyLog(LegacyDatabase database, LogId name, int number) {
        this.database = database;
        this.name = name;
        this.number = number;
        byte[] stored = database.get(Family.DEFAULT, key('S'));
        if (stored == null) {
            throw damaged("its start is missing");
        }
        ByteBuffer start = sized(ByteBuffer.wrap(stored), 32, "start");
        firstIndex = start.getLong(0);
        startOffset = start.getLong(8);
        dropped = start.getLong(24);
        List<TermStart> starts = new ArrayList<>();
        database.forEach(
                key('T'),
                (index, term) ->
                        starts.add(new TermStart(sized(term, 16, "term").getLong(), index.getLong(), term.getLong())));
        terms = new TermTable(start.getLong(16), starts);
        database.forEach(
                key('P'),
                (index, piece) -> pieces.put(
                        index.getLong(),
                        new Piece(
                                sized(piece, 28, "segment").getInt(),
                                piece.getLong(),
                                piece.getLong(),
                                piece.getLong())));
        if (pieces.floorKey(firstIndex) == null) {
            throw damaged("its first segment is missing");
        }
    }

    long firstIndex() {
        return firstIndex;
    }

    long startOffset() {
        return startOffset;
    }

    long previousTerm() {
        return terms.previousTerm();
    }

    boolean startsSegment(long index) {
        return pieces.containsKey(index);
    }

    @Override
    public LogBounds bounds() {
        Position last = last();
        return new LogBounds(
                firstIndex, last.nextIndex - 1, startOffset, last.nextOffset, last.term, last.nextIndex - 1);
    }

    /** The last entry or, for an empty log, the entry before its start. */
    private Position last() {
        Position last = floor(Long.MAX_VALUE).orElse(null);
        if (last == null && terms.starts().isEmpty() && pieces.lastKey() == firstIndex) {
            return new Position(firstIndex - 1, firstIndex, startOffset, terms.previousTerm(), -1, 0);
        }
        if (last == null || last.index < firstIndex || last.term != terms.lastTerm()) {
            throw damaged("its last entry is missing");
        }
        return last;
    }

    @Override
    public List<TermStart> terms() {
        return terms.starts();
    }

    @Override
    public List<StoredSegment> segments() {
        Position last = last();
        List<StoredSegment> segments = new ArrayList<>();
        pieces.forEach((index, piece) -> {
            Map.Entry<Long, Piece> next = pieces.higherEntry(index);
            LogSegment segment = new LogSegment(
                    Math.max(firstIndex, index),
                    Math.max(startOffset, piece.baseOffset),
                    next == null ? last.nextOffset : next.getValue().baseOffset,
                    (next == null ? last.end : piece.size) - (index < firstIndex ? dropped : 0),
                    next == null ? last.highestTime : piece.highestTime,
                    next == null);
            segments.add(new StoredSegment(segment, List.of()));
        });
        return segments;
    }

    @Override
    public LogSlice readEntries(long fromIndex, int maxBytes) {
        LogBounds bounds = bounds();
        new LogChecks(name, bounds).readEntriesFrom(fromIndex);
        long index = floor(fromIndex)
                .filter(hole -> hole.nextIndex > fromIndex)
                .map(Position::index)
                .orElse(fromIndex);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        while (index <= bounds.lastIndex()) {
            byte[] stored = stored(index);
            if (bytes.size() > 0 && stored.length > maxBytes - bytes.size()) {
                break;
            }
            bytes.writeBytes(stored);
            index += batch(index, stored).entries();
        }
        return LogSlice.of(ByteBuffer.wrap(bytes.toByteArray()));
    }

    /** Verifies every entry in order, and continues past corruption. Offsets increase from entry to entry, and terms never decrease. */
    void scan(SalvageListener listener) {
        Position last = null;
        try {
            last = last();
        } catch (CorruptLogException e) {
            listener.gap(String.valueOf(e.getMessage()));
        }
        long offset = startOffset;
        boolean followsGap = false;
        for (long index = firstIndex; last == null || index < last.nextIndex; ) {
            RecordBatch batch;
            try {
                batch = verified(index, offset, followsGap);
            } catch (CorruptLogException e) {
                if (last == null && index >= pieces.lastKey()) {
                    return; // the end of the log is unknown, and this is probably it
                }
                listener.gap(String.valueOf(e.getMessage()));
                followsGap = true;
                index = after(index);
                continue;
            }
            if (!listener.entry(OptionalLong.of(index), batch)) {
                return;
            }
            followsGap = false;
            index += batch.entries();
            offset = batch.nextOffset();
        }
        if (!followsGap && offset != last.nextOffset) {
            listener.gap("its entries end at offset " + offset + " instead of " + last.nextOffset);
        }
    }

    /** A batch's checksum covers neither its base offset nor its term. */
    private RecordBatch verified(long index, long offset, boolean followsGap) {
        RecordBatch batch = batch(index, stored(index));
        if (!batch.crcMatches()) {
            throw unreadable(index, "checksum mismatch");
        }
        if (batch.baseOffset() < offset
                || (batch.baseOffset() > offset && !followsGap)
                || batch.leaderEpoch() != terms.termAt(index)) {
            throw unreadable(index, "found a different batch instead: " + batch);
        }
        return batch;
    }

    private byte[] stored(long index) {
        byte[] stored;
        try {
            stored = database.get(Family.ENTRIES, entryKey(index));
        } catch (CorruptLogException e) {
            throw unreadable(index, e.getMessage());
        }
        if (stored == null) {
            throw unreadable(index, "its batch is missing");
        }
        return stored;
    }

    private static RecordBatch batch(long index, byte[] stored) {
        try {
            RecordBatch batch = RecordBatch.at(ByteBuffer.wrap(stored));
            if (batch.sizeInBytes() != stored.length) {
                throw new InvalidBatchException("its length is wrong");
            }
            return batch;
        } catch (InvalidBatchException e) {
            throw unreadable(index, e.getMessage());
        }
    }

    /** The index after an unreadable entry, which may be a hole. */
    private long after(long index) {
        try {
            return Math.max(index + 1, floor(index).map(Position::nextIndex).orElse(0L));
        } catch (CorruptLogException _) {
            return index + 1;
        }
    }

    /** The last entry that starts at or before an index, within the segment of that index. */
    private Optional<Position> floor(long index) {
        byte[] key = entryKey(index);
        return database.floor(Family.POSITIONS, key, Arrays.copyOf(key, 2 * Integer.BYTES))
                .map(value -> Position.decode(sized(value, 56, "position")));
    }

    @Override
    public Vote vote() {
        byte[] stored = database.get(Family.DEFAULT, key('V'));
        return stored == null ? Vote.NONE : VoteCodec.decode(ByteBuffer.wrap(stored), "the vote for log " + name);
    }

    @Override
    public Optional<Snapshot> snapshot() {
        byte[] key = ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
        return Optional.ofNullable(database.get(Family.SNAPSHOTS, key))
                .map(stored -> SnapshotCodec.decode(ByteBuffer.wrap(stored), "the snapshot of log " + name));
    }

    private byte[] key(char kind) {
        return ByteBuffer.allocate(1 + Integer.BYTES)
                .put((byte) kind)
                .putInt(number)
                .array();
    }

    private byte[] entryKey(long index) {
        int serial = Objects.requireNonNull(pieces.floorEntry(index)).getValue().serial;
        return ByteBuffer.allocate(2 * Integer.BYTES + Long.BYTES)
                .putInt(number)
                .putInt(serial)
                .putLong(index)
                .array();
    }

    private ByteBuffer sized(ByteBuffer value, int size, String what) {
        if (value.remaining() != size) {
            throw damaged("a " + what + " record has " + value.remaining() + " bytes instead of " + size);
        }
        return value;
    }

    private static CorruptLogException unreadable(long index, @Nullable String why) {
        return new CorruptLogException("cannot read entry " + index + ": " + why);
    }

    private CorruptLogException damaged(String how) {
        return new CorruptLogException("log " + name + " is damaged: " + how);
    }

    @Override
    public void close() {
        // The database owns all resources.
    }
}
