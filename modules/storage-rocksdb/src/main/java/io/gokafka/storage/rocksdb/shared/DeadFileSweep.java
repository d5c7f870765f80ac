package io.gokafka.storage.rocksdb.shared;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.locks.LockSupport;

/**
 * Frees space for an index rebuild that has run out of it. The {@link Reclaimer} needs a complete index, so this reads the files
 * themselves, oldest first, and deletes those in which nothing is live.
 *
 * <p>For the thread of the rebuild.
 */
final class DeadFileSweep {
    private static final System.Logger LOG = System.getLogger(DeadFileSweep.class.getName());
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final Places places;
    private final SharedLog shared;
    private final Logs logs;
    private final LogWriter writer;
    private final long salt;
    private final Deque<Integer> unread = new ArrayDeque<>();

    /** The count of deletions when the last sweep began. Another sweep finds nothing new until it changes. */
    private long releases = -1;

    DeadFileSweep(Places places, SharedLog shared, Logs logs, LogWriter writer, long salt) {
        this.places = places;
        this.shared = shared;
        this.logs = logs;
        this.writer = writer;
        this.salt = salt;
    }

    /** Checks one file, or pauses between two sweeps. */
    void step() throws IOException {
        Integer file = unread.poll();
        if (file == null) {
            beginSweep();
        } else if (isDead(file)) {
            shared.sync(); // a crash must not undo the deletions that made the file dead
            places.index().deleteDead(file);
        }
    }

    private void beginSweep() {
        if (releases < 0) {
            LOG.log(
                    Level.WARNING,
                    "the index rebuild is waiting for disk space in {0}; delete a topic or old records, or remove other files from the disk",
                    places.files().folder().path());
        }
        LockSupport.parkNanos(PAUSE.toNanos());
        if (writer.releases() != releases) {
            releases = writer.releases();
            unread.addAll(places.index().completeFiles());
        }
    }

    private boolean isDead(int file) throws IOException {
        IndexedFile.Scan scan =
                Disk.uninterruptibly(() -> IndexedFile.scan(places.files().folder(), file, salt));
        Liveness liveness = new Liveness(shared.betweenFrames(() -> Liveness.Owner.of(logs)));
        return scan.isReadable()
                && liveness.snapshotBytes(file) == 0
                && scan.found().chunks().stream().map(ChunkSummary::of).noneMatch(liveness::isLive);
    }
}
