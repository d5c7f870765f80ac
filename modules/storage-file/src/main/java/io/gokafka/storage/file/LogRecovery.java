package io.gokafka.storage.file;

import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.api.storage.LogBounds;
import io.gokafka.api.storage.StorageException;
import io.gokafka.api.storage.support.RollRule;
import io.gokafka.api.storage.support.TermTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Recovers a log from disk. Everything is checked before anything is modified.
 *
 * <p>All segments but the last were fsynced before the manifest listed the last one, so a crash cannot have corrupted them. In the last
 * segment, a crash may have lost any of the unsynced bytes. That segment is truncated at the first batch that is not intact, unless the
 * {@link SyncedMark} or the manifest shows that the batch was fsynced. Neither can show that it was not, so a truncation
 * {@linkplain DoubtfulTails puts the replica in doubt}. Bytes that neither of them covers are rewritten before anything
 * relies on them; see {@link TailRewrite}.
 */
final class LogRecovery {
    private final LogContext context;
    private final Manifest manifest;
    private final List<Segment> segments;
    private final Segment active;
    /** Whether the state found in the directory may not be on disk yet. */
    private final boolean unsynced;

    private LogRecovery(LogContext context, Manifest manifest, Consumer<IOException> onSyncFailure) {
        this.context = context;
        this.manifest = manifest;
        this.segments = manifest.segments().stream()
                .map(info ->
                        new Segment(context.directory(), info, context.shared().files(), onSyncFailure))
                .toList();
        this.active = segments.getLast();
        this.unsynced = context.shared().unsynced().contains(context.id());
    }

    /**
     * Durably writes the initial files of a new log into an empty directory.
     *
     * @param serial the serial of the first segment
     */
    static Manifest create(Path directory, long serial, BulkSync syncs) throws IOException {
        SegmentInfo first = SegmentInfo.empty(serial, 1, 0);
        DiskFiles.createFile(directory.resolve(first.fileName()));
        Manifest manifest = Manifest.empty(1, 0, 0, first);
        manifest.create(directory, syncs);
        return manifest;
    }

    /** Opens a log that was just {@linkplain #create created}, which requires no reads. */
    static LogState openNew(LogContext context, Manifest manifest) {
        LateState state = new LateState();
        LogRecovery recovery = new LogRecovery(context, manifest, state);
        recovery.active.setLiveIndex(context.newIndex(recovery.active.start()));
        return state.set(new LogState(context, recovery.view(0, 0, 0, manifest.terms()), false));
    }

    /**
     * Opens a log.
     *
     * @throws StorageException if the log cannot be read, or has corruption that a crash cannot explain
     */
    static LogState open(LogContext context) {
        Manifest manifest = Manifest.read(context.directory());
        LateState state = new LateState();
        LogRecovery recovery = new LogRecovery(context, manifest, state);
        try {
            LogView found = recovery.run();
            context.shared().unsynced().remove(context.id());
            return state.set(new LogState(context, found, manifest.cleanEnd().isPresent()));
        } catch (IOException | RuntimeException e) {
            recovery.closeFiles(e);
            throw e instanceof StorageException known
                    ? known
                    : new StorageException("cannot open log " + context.id() + " in " + context.directory(), e);
        }
    }

    /** Forwards the files' fsync failures to the log state, which is created after the files. */
    private static final class LateState implements Consumer<IOException> {
        private volatile @Nullable LogState state;

        LogState set(LogState made) {
            state = made;
            return made;
        }

        @Override
        public void accept(IOException failure) {
            LogState made = state;
            if (made != null) {
                made.fail(failure);
            }
        }
    }

    private void closeFiles(Exception because) {
        for (Segment segment : segments) {
            try {
                segment.close();
            } catch (IOException e) {
                because.addSuppressed(e);
            }
        }
    }

    private LogView run() throws IOException {
        checkFiles();
        // A killed process may not have fsynced the directory entries found here. The files that they refer to were
        // fsynced earlier, and the entries themselves are in the file system's journal, which accepts no more changes
        // after a failed sync.
        if (unsynced) {
            DiskFiles.syncDirectory(context.directory());
            new FileVoteStore(context.directory()).writeAgain();
        }
        Optional<SparseIndex> kept = manifest.cleanEnd().isPresent() ? IndexCache.read(active) : Optional.empty();
        if (kept.isPresent()) {
            removeLeftovers();
            active.setLiveIndex(kept.get());
            return cleanView(manifest.cleanEnd().orElseThrow());
        }
        long synced = SyncedMark.read(context.directory(), active);
        if (manifest.cleanEnd().isEmpty()) {
            TailRewrite.run(active, synced, context.shared().buffers());
        }
        SegmentScan.Found found = scan(active, Files.size(active.path()));
        checkEnd(found, synced);
        verifySealed();
        if (found.damage().isPresent()) {
            context.notes()
                    .during(() -> DoubtfulTails.ofSegment(
                            context, active.path(), found.end().position()));
        }
        removeLeftovers();
        LogView view = recoveredView(found);
        noteSynced(synced, found.end().position());
        return view;
    }

    private void checkFiles() throws IOException {
        for (Segment segment : segments) {
            Path path = segment.path();
            if (DiskFiles.isAbsent(path)) {
                throw new CorruptLogException(path + " is missing");
            }
            // A longer file is fine: a truncation may have been interrupted before it shortened the file.
            if (segment != active && Files.size(path) < segment.size()) {
                throw new CorruptLogException(
                        path + " is " + Files.size(path) + " bytes long instead of " + segment.size());
            }
        }
        if (manifest.cleanEnd().isPresent() && Files.size(active.path()) != active.size()) {
            throw new CorruptLogException(active.path() + " is " + Files.size(active.path()) + " bytes long instead of "
                    + active.size() + ", even though the log was closed cleanly");
        }
    }

    private SegmentScan.Found scan(Segment segment, long size) throws IOException {
        return SegmentScan.scan(segment, size, context.shared().settings().indexInterval());
    }

    /** Checks that the scan ended exactly at the clean end, if there is one, and not before what is known to be durable. */
    private void checkEnd(SegmentScan.Found found, long synced) {
        long last = found.end().index() - 1;
        boolean lost = manifest.cleanEnd()
                .map(end -> last != end.lastIndex() || found.end().offset() != end.endOffset())
                .orElse(last < manifest.firstIndex() - 1);
        if (lost || found.end().position() < synced) {
            throw damaged(active, found);
        }
    }

    private void verifySealed() throws IOException {
        if (!context.shared().settings().verifySealed() || manifest.cleanEnd().isPresent()) {
            return;
        }
        for (Segment segment : segments.subList(0, segments.size() - 1)) {
            SegmentScan.Found found = scan(segment, segment.size());
            if (found.damage().isPresent()) {
                throw damaged(segment, found);
            }
        }
    }

    static CorruptLogException damaged(Segment segment, SegmentScan.Found found) {
        return new CorruptLogException(
                segment.path() + " is damaged at byte " + found.end().position() + ", which had already been fsynced: "
                        + found.damage().orElse("entries are missing"));
    }

    /** Removes crash leftovers that the manifest does not list yet, or no longer lists. */
    private void removeLeftovers() throws IOException {
        Set<String> named = manifest.segments().stream()
                .flatMap(info -> Stream.of(info.fileName(), info.indexFileName()))
                .collect(Collectors.toSet());
        for (Path path : DiskFiles.list(context.directory())) {
            String name = path.getFileName().toString();
            if (AtomicFile.isTemporary(name) || (SegmentInfo.isFileOfSegment(name) && !named.contains(name))) {
                Files.delete(path);
            }
        }
        for (Segment segment : segments.subList(0, segments.size() - 1)) {
            if (Files.size(segment.path()) > segment.size()) {
                segment.cut(segment.size());
            }
        }
    }

    private LogView cleanView(Manifest.End end) {
        return view(end.lastIndex(), end.endOffset(), active.size(), manifest.terms());
    }

    private LogView recoveredView(SegmentScan.Found found) throws IOException {
        if (unsynced || found.end().position() < Files.size(active.path())) {
            // Even if there is nothing left to truncate: an earlier startup may have been killed before it fsynced the
            // length.
            context.notes().during(() -> active.cut(found.end().position()));
        }
        active.setContent(found.end().position(), found.maxTimestamp(), firstTime(found));
        active.setLiveIndex(found.index());
        if (manifest.cleanEnd().isPresent()) {
            // Otherwise the next startup would have to scan again if the log has not changed by then.
            IndexCache.write(active, found.index());
        }
        long last = found.end().index() - 1;
        TermTable terms = manifest.terms()
                .before(active.baseIndex())
                .with(found.terms())
                .from(manifest.firstIndex(), manifest.startOffset(), last < manifest.firstIndex());
        return view(last, found.end().offset(), found.end().position(), terms);
    }

    /** Without this, the next startup would have to rewrite the same bytes after another crash. */
    private void noteSynced(long before, long now) throws IOException {
        if (before < now && manifest.cleanEnd().isEmpty()) {
            SyncedMark mark =
                    new SyncedMark(context.directory(), context.shared().files());
            mark.synced(active, now);
            mark.close();
        }
    }

    private long firstTime(SegmentScan.Found found) {
        boolean takesOffsets = found.firstTimestamp() != SegmentInfo.NO_TIMESTAMP;
        return new RollRule(context.config(), context.shared().clock())
                .firstTime(RollRule.NOT_YET, takesOffsets, found.firstTimestamp());
    }

    private LogView view(long lastIndex, long endOffset, long activeSize, TermTable terms) {
        LogBounds bounds = new LogBounds(
                manifest.firstIndex(), lastIndex, manifest.startOffset(), endOffset, terms.lastTerm(), lastIndex);
        return new LogView(bounds, segments, activeSize, terms, new RecentEntries(), manifest.compactedIndex());
    }
}
