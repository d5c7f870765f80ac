package io.gokafka.storage.rocksdb.shared;

import io.gokafka.storage.rocksdb.common.NativeCalls;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Follows the shared log, file by file: syncs a complete file, writes the checkpoint after that file, and adds the file to the index. Until then a start
 * would replay the file, and the file's chunks stay in memory. So appends wait when too many files are behind.
 *
 * <p>Safe for use by several threads.
 */
final class Checkpoints {
    private static final int MAX_FILES_BEHIND = 4;

    private final CheckpointFiles checkpointFiles;
    private final SharedLog log;
    private final Places places;
    private final Health health;
    private final Worker worker;
    private final AtomicReference<Checkpoint> latest;

    /** The files before this file are in the index. */
    private volatile int doneBelow;

    /** @param latest is set at each roll of the shared log; begins with a checkpoint that is durable, and whose files are indexed */
    Checkpoints(
            CheckpointFiles checkpointFiles,
            AtomicReference<Checkpoint> latest,
            SharedLog log,
            Places places,
            Health health,
            Executor executor) {
        this.checkpointFiles = checkpointFiles;
        this.latest = latest;
        this.log = log;
        this.places = places;
        this.health = health;
        this.doneBelow = latest().file();
        this.worker = new Worker(executor, this::step);
    }

    private Checkpoint latest() {
        return Objects.requireNonNull(latest.get());
    }

    int doneBelow() {
        return doneBelow;
    }

    /** To be called after each append, without a lock of the shared log. */
    void keepUp() {
        int behind = latest().file() - doneBelow;
        if (behind > 0) {
            worker.request();
        }
        if (behind > MAX_FILES_BEHIND) {
            NativeCalls.callApart(this::finish);
        }
    }

    /** Does all that is due, on this thread. */
    boolean finish() {
        worker.runHere();
        return true;
    }

    private boolean step() {
        Checkpoint checkpoint = latest();
        if (checkpoint.file() > doneBelow && health.isWorking()) {
            try {
                log.sync(Place.startOf(checkpoint.file()));
                checkpointFiles.write(checkpoint);
                index(places, doneBelow, checkpoint.file());
                doneBelow = checkpoint.file();
            } catch (IOException | RuntimeException | Error e) {
                var _ = health.fail("cannot write a checkpoint in " + checkpointFiles.directory(), e);
            }
        }
        return false;
    }

    /** Indexes the files before a durable checkpoint. The last of those files stays in memory too, for consumers that are a little behind. */
    static void index(Places places, int from, int checkpointFile) throws IOException {
        LogFolder folder = places.files().folder();
        for (int file = from; file < checkpointFile; file++) {
            places.index()
                    .add(new IndexedFile(
                            file,
                            Math.max(0, Disk.sizeOf(folder.file(file))),
                            places.recent().ofFile(file)));
        }
        places.recent().forgetBefore(checkpointFile - 1);
        for (int file = from; file < checkpointFile; file++) {
            Files.deleteIfExists(folder.frameList(file));
        }
    }
}
