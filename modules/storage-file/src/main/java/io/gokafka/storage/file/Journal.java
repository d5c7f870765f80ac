package io.gokafka.storage.file;

import io.gokafka.api.LogId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Makes the small syncs of many logs one. What little a log has appended since its last sync is written here a second time, together
 * with that of all others who want theirs at the moment, and one sync is for all. The segments themselves are synced later, once for
 * many appends: before the place in the {@link JournalFiles} is needed again.
 *
 * <p>Votes share these syncs too: see {@link JournaledVoteStore}.
 *
 * <p>After a crash {@link JournalReplay} writes back to the segments what is here. Bytes of a segment are never overwritten by others, and no
 * two segments of a log's name ever have the same serial, so it does not matter what became of the log in between.
 *
 * <p>Safe for use by several threads.
 */
final class Journal {
    /** More than that is not written twice: it would cost more than a sync does. */
    private static final long LARGEST_PIECE = 128 << 10;

    /** Those who are served by one write and one sync. The first of them does it, once the group before is done. */
    private static final class Group {
        private final CompletableFuture<Boolean> before;
        private final JournalFrame frame;
        private final Map<LogId, LogChanges> logs = new HashMap<>();
        /** Who has not brought what it has: the members, and whoever writes, until nobody can join any more. */
        private final AtomicInteger missing = new AtomicInteger(1);

        private final CompletableFuture<Boolean> allReady = new CompletableFuture<>();
        /** Whether what they have is durable. */
        private final CompletableFuture<Boolean> done = new CompletableFuture<>();

        Group(CompletableFuture<Boolean> before, JournalFrame frame) {
            this.before = before;
            this.frame = frame;
        }

        void join(LogId id, LogChanges log) {
            logs.put(id, log);
            missing.incrementAndGet();
        }

        void ready() {
            if (missing.decrementAndGet() == 0) {
                allReady.complete(true);
            }
        }
    }

    private final JournalUse use;
    private final JournalFiles files;
    private final int frameSize;
    private final WriteBuffers buffers;
    /** Syncs that run at the moment, here and in segments. */
    private final AtomicInteger running = new AtomicInteger();

    private final ReentrantLock joining = new ReentrantLock();
    /** The group that can be joined. */
    private @Nullable Group open;

    private CompletableFuture<Boolean> last = CompletableFuture.completedFuture(true);

    /**
     * An empty one; its files are made when they are needed.
     *
     * @param size bytes that all files take together; with 0 every log syncs its own segments
     */
    Journal(Path directory, long size, WriteBuffers buffers, JournalUse use) {
        this.use = use;
        this.files = new JournalFiles(directory, size, use.settling());
        this.frameSize = Math.min(files.largestFrame(), JournalFrame.LARGEST);
        this.buffers = buffers;
    }

    JournalFiles files() {
        return files;
    }

    /**
     * Makes durable what a log's segment has between two positions, where batches begin and end.
     *
     * @param log is asked to {@linkplain LogChanges#settle settle} it later
     * @param inSegment does it in the segment: when so few sync at the moment that there is nothing to share, and when this cannot take it
     * @return whether it is durable here, and not in the segment
     */
    boolean sync(LogId id, LogChanges log, Segment segment, long from, long to, LogChanges.Change<?> inSegment)
            throws IOException {
        return hereOr(
                () -> to - from <= LARGEST_PIECE
                        && syncHere(id, log, frame -> frame.reserve(id, segment, from, to), false),
                inSegment);
    }

    /**
     * Makes a vote durable. Votes come by thousands when a broker dies, so the first of a frame lets the others that are ready join it.
     *
     * @param inFile does it in the vote's file: when there is nothing to share, and when this cannot take it
     * @return whether it is durable here, and not in the file
     */
    boolean store(LogId id, LogChanges log, JournaledVote vote, Runnable inFile) throws IOException {
        return hereOr(() -> syncHere(id, log, frame -> frame.add(id, vote), true), () -> {
            inFile.run();
            return true;
        });
    }

    private boolean hereOr(LogChanges.Change<Boolean> here, LogChanges.Change<?> alone) throws IOException {
        boolean shared = running.incrementAndGet() >= use.fewest();
        try {
            boolean taken = shared && here.run();
            if (!taken) {
                alone.run();
            }
            return taken;
        } finally {
            running.decrementAndGet();
        }
    }

    /** @param mayYield whether other threads that are ready to run go first, so that they can join */
    @SuppressWarnings("ThreadPriorityCheck") // a virtual thread that yields is queued behind those that are ready
    private boolean syncHere(
            LogId id, LogChanges log, Function<JournalFrame, Optional<JournalFrame.Piece>> adding, boolean mayYield)
            throws IOException {
        if (frameSize == 0) {
            return false;
        }
        Group group;
        boolean first;
        Optional<JournalFrame.Piece> place;
        joining.lock();
        try {
            Group present = open;
            first = present == null;
            group = present == null
                    ? new Group(last, new JournalFrame(buffers.take().limit(frameSize)))
                    : present;
            place = adding.apply(group.frame);
            if (place.isEmpty()) {
                return false;
            }
            group.join(id, log);
            open = group;
            last = group.done;
        } finally {
            joining.unlock();
        }
        boolean filled = false;
        try {
            filled = place.get().fill();
        } finally {
            group.ready();
            if (first) {
                group.before.join(); // others join meanwhile
                if (mayYield) {
                    Thread.yield();
                }
                write(group);
            }
        }
        return group.done.join() && filled;
    }

    private void write(Group group) {
        letNobodyJoin();
        group.ready();
        group.allReady.join();
        boolean durable = false;
        try {
            durable = files.write(group.frame, group.logs);
        } finally {
            group.done.complete(durable);
        }
        buffers.giveBack(group.frame.buffer());
    }

    private void letNobodyJoin() {
        joining.lock();
        try {
            open = null;
        } finally {
            joining.unlock();
        }
    }
}
