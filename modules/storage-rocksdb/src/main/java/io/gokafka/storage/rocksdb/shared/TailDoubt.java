package io.gokafka.storage.rocksdb.shared;

import io.gokafka.api.storage.Vote;
import io.gokafka.common.storage.DiscardedBytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Decides whether the tail that a startup discards may have been fsynced, in which case all logs are {@linkplain Vote#inDoubt in doubt}.
 * The tail does not reliably say which logs wrote it.
 *
 * <p>The marked votes become durable with the startup's checkpoint, which follows the cut. A marker file covers a crash in between.
 */
record TailDoubt(StorageDirectory directory) {
    private static final System.Logger LOG = System.getLogger(TailDoubt.class.getName());

    /** Examines the tail after a replay. Call it before {@link TailRepair}. */
    void examine(Replay.Result replay) throws IOException {
        LogFolder folder = directory.folder();
        if (Disk.uninterruptibly(() -> wasNeverSynced(replay))) {
            if (!replay.from().isOfStop() && !replay.logs().isEmpty()) {
                LOG.log(
                        System.Logger.Level.INFO,
                        "After an unclean shutdown, the shared log ends at {0}. Nothing after that had been fsynced",
                        folder.describe(replay.end()));
            }
            return;
        }
        Disk.create(marker()).close();
        Disk.syncDirectory(directory.path());
        int last = Place.file(replay.end());
        for (int file : folder.files().tailSet(last)) {
            Path path = folder.file(file);
            long from = file == last ? Place.position(replay.end()) : 0;
            if (Disk.sizeOf(path) > from) {
                new DiscardedBytes(directory.path())
                        .keep(path, from, path.getFileName().toString(), Disk::create);
            }
        }
    }

    /** Frames are fsynced in order, so nothing after an unfinished frame was acknowledged either. */
    private boolean wasNeverSynced(Replay.Result replay) throws IOException {
        try (FrameScanner scanner =
                new FrameScanner(directory.folder(), replay.end(), replay.from().salt())) {
            return scanner.isUnfinished();
        }
    }

    /** Returns the replay, with marked votes if this startup or an interrupted one has discarded a doubtful tail. */
    Replay.Result applyTo(Replay.Result replay) throws IOException {
        if (Disk.sizeOf(marker()) < 0) {
            return replay;
        }
        List<LogImage> logs = replay.logs().stream()
                .map(log -> log.with(log.vote().inDoubt()))
                .toList();
        return new Replay.Result(
                replay.from(), logs, replay.nextNumber(), replay.chunks(), replay.synced(), replay.end());
    }

    /** Call it once the checkpoint is durable. */
    void checkpointed() throws IOException {
        if (Files.deleteIfExists(marker())) {
            Disk.syncDirectory(directory.path());
        }
    }

    private Path marker() {
        return directory.path().resolve("in-doubt");
    }
}
