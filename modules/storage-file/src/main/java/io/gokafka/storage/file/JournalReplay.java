package io.gokafka.storage.file;

import io.gokafka.api.LogId;
import io.gokafka.api.storage.CorruptLogException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Replays a {@link Journal} into the last segments of the logs that were not closed cleanly, and fsyncs those segments. After a power loss,
 * the journal may have the only copy of that data. Whatever has happened to a log since, its segment either gets back the bytes that it
 * had, or no longer exists.
 *
 * <p>Pieces are grouped by log first, because replaying in journal order would cost one fsync per piece when there are more logs than open
 * files. Many logs share one {@link BulkSync}. {@link VoteReplay} replays the votes.
 *
 * <p>A log with a corrupt manifest or a missing segment is skipped; opening it will report the problem.
 *
 * <p>Not thread-safe. The affected logs must be closed.
 */
final class JournalReplay {
    /** The maximum heap usage of the buffered pieces, in bytes. */
    private static final long MAX_GATHERED = 16 << 20;

    private static final int PIECE_OVERHEAD = 64;

    private record Piece(long serial, long position, byte[] bytes) {}

    /** The position up to which a segment was written. */
    private record Written(Segment segment, long end) {}

    private final LogDirectories directories;
    private final FilePool files;
    private final BulkSync syncs;
    private final Map<LogId, List<Piece>> gathered = new HashMap<>();
    private long gatheredBytes;

    private JournalReplay(LogDirectories directories, LogContext.Shared shared) {
        this.directories = directories;
        this.files = shared.files();
        this.syncs = shared.bulk();
    }

    /**
     * What a replay has found.
     *
     * @param doubtfulTails see {@link JournalReader#doubtfulTails}; empty if the journal is corrupt
     */
    record Result(boolean isCorrupt, List<JournalReader.Damage> doubtfulTails) {}

    /**
     * Replays the journal. If it is corrupt, the logs {@linkplain LostVotes lose their votes}.
     *
     * @param wanted selects the logs to replay
     * @throws IOException if a segment cannot be written, in which case the journal must be left untouched
     */
    static Result run(LogDirectories directories, LogContext.Shared shared, Predicate<LogId> wanted)
            throws IOException {
        JournalReplay replay = new JournalReplay(directories, shared);
        VoteReplay votes = new VoteReplay(directories, shared.bulk());
        JournalReader reader = new JournalReader();
        List<JournalReader.Damage> damage = reader.read(directories.root(), new JournalFrame.Pieces() {
            @Override
            public void take(LogId log, long serial, long position, ByteBuffer bytes) throws IOException {
                if (wanted.test(log)) {
                    replay.gather(log, serial, position, bytes);
                }
            }

            @Override
            public void take(LogId log, JournaledVote vote) {
                if (wanted.test(log)) {
                    votes.add(log, vote);
                }
            }
        });
        replay.writeGathered();
        if (damage.isEmpty()) {
            votes.writeAll();
        } else {
            LostVotes.delete(directories, wanted, damage.getFirst(), shared.bulk());
        }
        return damage.isEmpty() ? new Result(false, reader.doubtfulTails()) : new Result(true, List.of());
    }

    private void gather(LogId log, long serial, long position, ByteBuffer bytes) throws IOException {
        byte[] copy = new byte[bytes.remaining()];
        bytes.get(copy);
        gathered.computeIfAbsent(log, _ -> new ArrayList<>()).add(new Piece(serial, position, copy));
        gatheredBytes += copy.length + PIECE_OVERHEAD;
        if (gatheredBytes >= MAX_GATHERED) {
            writeGathered();
        }
    }

    private void writeGathered() throws IOException {
        if (gathered.isEmpty()) {
            return;
        }
        Map<LogId, Written> written = new ConcurrentHashMap<>();
        syncs.durably(gathered.size(), () -> writeAll(written, false), () -> writeAll(written, true));
        ParallelSyncs.forEach(written.entrySet(), log -> markSynced(log.getKey(), log.getValue()));
        gathered.clear();
        gatheredBytes = 0;
    }

    private void writeAll(Map<LogId, Written> written, boolean syncsEach) throws IOException {
        ParallelSyncs.forEach(
                gathered.entrySet(),
                log -> write(log.getKey(), log.getValue(), syncsEach).ifPresent(end -> written.put(log.getKey(), end)));
    }

    private Optional<Written> write(LogId log, List<Piece> pieces, boolean syncsEach) throws IOException {
        Optional<Segment> last = lastSegment(log);
        if (last.isEmpty()) {
            return Optional.empty();
        }
        Segment segment = last.get();
        try {
            long end = write(segment, pieces);
            if (end > 0 && syncsEach) {
                segment.sync();
            }
            return end > 0 ? Optional.of(new Written(segment, end)) : Optional.empty();
        } finally {
            segment.close();
        }
    }

    /** Returns the end position of the last piece that belongs to the segment, or 0 if none does. */
    private static long write(Segment segment, List<Piece> pieces) throws IOException {
        long end = 0;
        for (Piece piece : pieces) {
            if (piece.serial() == segment.serial()) {
                segment.write(ByteBuffer.wrap(piece.bytes()), piece.position());
                end = piece.position() + piece.bytes().length;
            }
        }
        return end;
    }

    private void markSynced(LogId log, Written written) throws IOException {
        Path directory = directories.of(log);
        SyncedMark mark = new SyncedMark(directory, files);
        mark.synced(written.segment(), Math.max(written.end(), SyncedMark.read(directory, written.segment())));
        mark.close();
    }

    private Optional<Segment> lastSegment(LogId log) throws IOException {
        Path directory = directories.of(log);
        if (!directories.exists(log)) {
            return Optional.empty();
        }
        try {
            Manifest manifest = Manifest.read(directory);
            Segment active = new Segment(directory, manifest.active(), files, _ -> {});
            return manifest.cleanEnd().isEmpty() && !DiskFiles.isAbsent(active.path())
                    ? Optional.of(active)
                    : Optional.empty();
        } catch (CorruptLogException damaged) {
            return Optional.empty();
        }
    }
}
