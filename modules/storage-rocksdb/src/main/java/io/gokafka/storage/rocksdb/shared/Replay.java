package io.gokafka.storage.rocksdb.shared;

import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.api.storage.StorageException;
import java.io.IOException;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * Recovers the state of all logs from the checkpoint and the frames that follow it, without modifying the disk.
 *
 * <p>Invalid bytes are <em>damage</em> (corruption) if the shared log was fsynced past them: the logs that wrote them are marked as
 * damaged, and replay continues. Otherwise the shared log ends there, and {@link TailDoubt} decides whether they are
 * certain to be a torn write.
 *
 * <p>Single use, and not thread-safe.
 */
final class Replay {
    /**
     * The outcome of a replay.
     *
     * @param from the checkpoint at which it started
     * @param nextNumber greater than any log or segment number used so far, even in lost frames
     * @param chunks the locations of the replayed entries
     * @param synced everything before this place is known to have been fsynced
     * @param end the place at which the recovered shared log ends; anything after it is discarded
     */
    record Result(Checkpoint from, List<LogImage> logs, long nextNumber, RecentChunks chunks, long synced, long end) {
        /** The first file without replayed bytes. */
        int nextFile() {
            return Place.file(end) + (Place.position(end) == 0 ? 0 : 1);
        }
    }

    private final LogFolder folder;
    private final Checkpoint checkpoint;
    private final NavigableSet<Integer> files;
    private final FrameList list;
    private final ReplayedLogs logs;
    private final RecentChunks chunks = new RecentChunks();
    private final boolean salvages;

    /** The highest place known to have been fsynced, from the checkpoint, the frame lists and the frame headers. Never decreases. */
    private long synced;

    private boolean hasLookedAhead;

    private Replay(LogFolder folder, Checkpoint checkpoint, boolean salvages) throws IOException {
        this.salvages = salvages;
        this.folder = folder;
        this.checkpoint = checkpoint;
        this.files = folder.files();
        this.list = FrameList.read(folder, checkpoint);
        this.logs = new ReplayedLogs(checkpoint);
        this.synced = Math.max(Place.startOf(checkpoint.file()), list.synced());
    }

    /** @throws CorruptLogException if frames are lost and the logs that wrote them cannot be identified */
    static Result run(LogFolder folder, Checkpoint checkpoint) throws IOException {
        return Disk.uninterruptibly(() -> new Replay(folder, checkpoint, false).run());
    }

    /** Like {@link #run}, but marks all logs as damaged instead of throwing {@link CorruptLogException}. */
    static Result salvage(LogFolder folder, Checkpoint checkpoint) throws IOException {
        return Disk.uninterruptibly(() -> new Replay(folder, checkpoint, true).run());
    }

    private Result run() throws IOException {
        checkOwnFiles();
        if (!checkpoint.isOfStop()
                && !files.contains(checkpoint.file())
                && synced == Place.startOf(checkpoint.file())) {
            damageAll(folder.file(checkpoint.file()) + " is missing and may have contained writes to any log");
        }
        OptionalLong end = OptionalLong.empty();
        for (int file = checkpoint.file(); end.isEmpty(); file++) {
            end = replay(file);
        }
        return new Result(checkpoint, logs.all(), logs.nextNumber(), chunks, synced, end.getAsLong());
    }

    /** With another broker's checkpoint, every frame would look torn or dead and be deleted. One matching file is proof enough. */
    private void checkOwnFiles() throws IOException {
        OptionalInt foreign = OptionalInt.empty();
        for (int file : files.descendingSet()) {
            if (Disk.sizeOf(folder.file(file)) > 0) {
                try (FrameScanner scanner = new FrameScanner(folder, Place.startOf(file), checkpoint.salt())) {
                    if (scanner.isForeign()) {
                        foreign = OptionalInt.of(file); // a flipped bit in a file's only frame looks the same
                    } else if (scanner.next().orElse(null) instanceof FrameScanner.Whole) {
                        return;
                    }
                }
            }
        }
        if (foreign.isPresent()) {
            throw new StorageException("the checkpoint and " + folder.file(foreign.getAsInt())
                    + " belong to different brokers: restore this broker's own files");
        }
    }

    /** Returns the end of the shared log, if the shared log ends in this file. */
    private OptionalLong replay(int file) throws IOException {
        try (FrameScanner scanner = new FrameScanner(folder, Place.startOf(file), checkpoint.salt())) {
            for (Optional<FrameScanner.Item> item = scanner.next(); item.isPresent(); item = scanner.next()) {
                switch (item.get()) {
                    case FrameScanner.Whole frame -> apply(frame);
                    case FrameScanner.Gap gap -> {
                        if (endsAt(gap)) {
                            checkReadable(scanner, gap);
                            return OptionalLong.of(Math.max(gap.from(), synced));
                        }
                    }
                }
            }
        }
        return OptionalLong.empty();
    }

    private void apply(FrameScanner.Whole frame) {
        FrameHeader header = frame.header();
        synced = Math.max(synced, header.synced());
        if (header.type().hasEntries()) {
            Run run = Run.decode(header.log(), frame.body());
            chunks.add(frame.place(), run);
            logs.apply(header.type(), run);
        } else {
            logs.apply(frame);
        }
    }

    /** Marks the logs that lost frames in the fsynced part of a gap. Returns whether the gap extends past that part, ending the replay. */
    private boolean endsAt(FrameScanner.Gap gap) throws IOException {
        if (gap.to() > synced && !hasLookedAhead) {
            lookAhead(gap.to());
        }
        if (gap.from() < synced) {
            checkPresent(Place.file(gap.from()));
            String how = "a frame at or after " + folder.describe(gap.from()) + " is damaged or missing";
            owners(gap, how).forEach(owner -> logs.lost(owner, how));
        }
        return gap.to() > synced;
    }

    /** Fails startup rather than marking logs as damaged: the mark is permanent, but a missing file may be restored. */
    private void checkPresent(int file) {
        if (!files.contains(file)) {
            damageAll(
                    folder.file(file)
                            + " is missing: restore it, or create an empty file with that name to abandon the logs that wrote to it");
        }
    }

    private List<FrameList.Owner> owners(FrameScanner.Gap gap, String how) {
        return list.between(gap.from(), Math.min(gap.to(), synced))
                .or(() -> gap.header()
                        .filter(header -> header.type() != FrameType.CREATED)
                        .map(header -> List.of(new FrameList.Owner(gap.from(), header.log(), Optional.empty()))))
                .orElseGet(() -> {
                    damageAll(how + ", and it could belong to any log");
                    return List.of();
                });
    }

    /** A power failure may lose the tail of the frame list, but the headers of later frames also record how far the log was fsynced. */
    private void lookAhead(long from) throws IOException {
        hasLookedAhead = true;
        for (int file : files.tailSet(Place.file(from))) {
            try (FrameScanner scanner =
                    new FrameScanner(folder, Math.max(from, Place.startOf(file)), checkpoint.salt())) {
                for (Optional<FrameScanner.Item> item = scanner.next(); item.isPresent(); item = scanner.next()) {
                    if (item.get() instanceof FrameScanner.Whole frame) {
                        synced = Math.max(synced, frame.header().synced());
                    }
                }
            }
        }
    }

    /** An unreadable page is no proof of a torn write: the page may hold acknowledged frames. */
    private void checkReadable(FrameScanner scanner, FrameScanner.Gap gap) {
        if (scanner.metUnreadable(gap.from()) && gap.from() >= synced) {
            damageAll("disk read error in the shared log, starting at " + folder.describe(gap.from()));
        }
    }

    private void damageAll(String how) {
        if (!salvages) {
            throw new CorruptLogException(how);
        }
        logs.all().forEach(log -> logs.lost(new FrameList.Owner(0, log.number(), Optional.empty()), how));
    }
}
