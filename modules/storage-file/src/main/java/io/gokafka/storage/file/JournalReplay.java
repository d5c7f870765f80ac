package io.gokafka.storage.file;

import io.gokafka.api.LogId;
import io.gokafka.api.storage.CorruptLogException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Writes what a {@link Journal} has of logs that were not closed in good order back to their last segments, and syncs those: a loss of
 * power may have left it nowhere else. Whatever became of a log since, its segment gets the bytes that it had, or is not there any more.
 *
 * <p>Pieces are gathered by log first. In the journal's order, more logs than open files would cost a sync for each piece.
 *
 * <p>A log whose manifest is damaged or whose segment is missing is passed over: its opening will tell.
 *
 * <p>For one thread, while those logs are closed.
 */
final class JournalReplay {
    /** Bytes of the heap that gathered pieces take at most. */
    private static final long MOST_GATHERED = 16 << 20;

    private static final int PIECE_OVERHEAD = 64;

    private record Piece(long serial, long position, byte[] bytes) {}

    private final LogDirectories directories;
    private final FilePool files;
    private final Map<LogId, List<Piece>> gathered = new HashMap<>();
    private long gatheredBytes;

    private JournalReplay(LogDirectories directories, FilePool files) {
        this.directories = directories;
        this.files = files;
    }

    /**
     * Does so.
     *
     * @param wanted which logs
     * @throws IOException when a segment cannot be written: then the journal has to stay as it is
     */
    static void run(LogDirectories directories, FilePool files, Predicate<LogId> wanted) throws IOException {
        JournalReplay replay = new JournalReplay(directories, files);
        new JournalReader().read(directories.root(), (log, serial, position, bytes) -> {
            if (wanted.test(log)) {
                replay.gather(log, serial, position, bytes);
            }
        });
        replay.writeGathered();
    }

    private void gather(LogId log, long serial, long position, ByteBuffer bytes) throws IOException {
        byte[] copy = new byte[bytes.remaining()];
        bytes.get(copy);
        gathered.computeIfAbsent(log, _ -> new ArrayList<>()).add(new Piece(serial, position, copy));
        gatheredBytes += copy.length + PIECE_OVERHEAD;
        if (gatheredBytes >= MOST_GATHERED) {
            writeGathered();
        }
    }

    private void writeGathered() throws IOException {
        ParallelSyncs.forEach(gathered.entrySet(), log -> write(log.getKey(), log.getValue()));
        gathered.clear();
        gatheredBytes = 0;
    }

    private void write(LogId log, List<Piece> pieces) throws IOException {
        Optional<Segment> last = lastSegment(log);
        if (last.isPresent()) {
            try {
                write(directories.of(log), last.get(), pieces);
            } finally {
                last.get().close();
            }
        }
    }

    private void write(Path directory, Segment segment, List<Piece> pieces) throws IOException {
        long end = 0;
        for (Piece piece : pieces) {
            if (piece.serial() == segment.serial()) {
                segment.write(ByteBuffer.wrap(piece.bytes()), piece.position());
                end = piece.position() + piece.bytes().length;
            }
        }
        if (end > 0) {
            segment.sync();
            SyncedMark mark = new SyncedMark(directory, files);
            mark.synced(segment, Math.max(end, SyncedMark.read(directory, segment)));
            mark.close();
        }
    }

    private Optional<Segment> lastSegment(LogId log) {
        Path directory = directories.of(log);
        if (!directories.exists(log)) {
            return Optional.empty();
        }
        try {
            Manifest manifest = Manifest.read(directory);
            Segment active = new Segment(directory, manifest.active(), files, _ -> {});
            return manifest.cleanEnd().isEmpty() && Files.exists(active.path())
                    ? Optional.of(active)
                    : Optional.empty();
        } catch (CorruptLogException damaged) {
            return Optional.empty();
        }
    }
}
