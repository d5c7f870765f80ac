package io.gokafka.storage.rocksdb.shared;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * The write end of the shared log. Frames from all logs accumulate in one {@link FrameSink}, and a group commit writes them out and makes
 * them all durable with one fsync.
 *
 * <p>A frame is applied in memory under the same lock that assigns its place, so the state seen by a roll is exactly the state at the end
 * of the file.
 *
 * <p>Thread-safe.
 */
final class SharedLog implements LogTail, AutoCloseable {

    /** Bounds the memory for the index of a file with tiny batches, and for its {@link FrameList}. */
    static final int MAX_ROWS_OF_FILE = 200_000;

    /** More than {@link RecentChunks} holds. */
    private static final int RECENT_FILES = 8;

    /** Called under the append lock. */
    interface RollListener {
        /** All earlier files are complete, though perhaps not durable. The new file exists. */
        void began(int file);
    }

    /**
     * How the shared log is written.
     *
     * @param writesThrough whether each frame is written to the operating system immediately, for brokers that acknowledge before fsync
     */
    record Options(long salt, long fileBytes, boolean writesThrough) {}

    /** The work of one group commit. */
    private record Round(
            Disk.Operation<?> write,
            List<AppendedFile> sealed,
            AppendedFile active,
            long end,
            FrameList.Pending frames) {}

    private final LogFolder folder;
    private final Options options;
    private final Health health;
    private final RollListener listener;
    private final Padding padding;
    private final DirectWrites direct;

    /** The append lock. Guards the fields from here through {@link #sink}. */
    private final ReentrantLock appending = new ReentrantLock();

    private final BufferedSink buffered;

    /** Complete files that are waiting for the next group commit, which fsyncs and closes them. */
    private final List<AppendedFile> sealed = new ArrayList<>();

    private AppendedFile active;

    /** The frames appended since the last group commit began. */
    private FrameList.Pending unsynced = new FrameList.Pending();

    /** The batches in the active file, counting a frame without batches as one. Reset at each roll. */
    private int rows;

    /** The place at which the next frame starts. Only increases, because truncating a log appends a frame too. */
    private volatile long end;

    private volatile FrameSink sink;

    /** Those of the last {@link #RECENT_FILES} files that were written with direct I/O. */
    private final Set<Integer> directFiles = ConcurrentHashMap.newKeySet();

    private final ReentrantLock turns = new ReentrantLock();
    private final Condition syncEnded = turns.newCondition();

    /** Whether a thread is running a group commit; at most one does. Guarded by {@link #turns}. */
    private boolean isSyncing;

    /** Everything before this place is durable. Advanced only by the thread that fsyncs. */
    private volatile long synced;

    /** @param first an empty file whose directory entry is already durable */
    SharedLog(
            LogFolder folder,
            AppendedFile first,
            Options options,
            DirectWrites direct,
            Health health,
            RollListener listener) {
        this.folder = folder;
        this.active = first;
        this.options = options;
        this.health = health;
        this.listener = listener;
        this.padding = new Padding(options.salt());
        this.end = Place.startOf(first.number());
        this.direct = direct;
        this.buffered = new BufferedSink(first, padding, options.fileBytes());
        this.sink = buffered;
        this.synced = end;
    }

    /** The place after the last frame. */
    long end() {
        return end;
    }

    /**
     * Appends a frame.
     *
     * @param apply receives the frame's place and updates the in-memory state; must not block
     * @return the place after the frame, for {@link #sync}
     */
    long append(Frame frame, LongConsumer apply) {
        return change(() -> {
            if (Place.position(end) >= options.fileBytes() || rows >= MAX_ROWS_OF_FILE) {
                beginNextFile();
            }
            long place = put(frame);
            if (options.writesThrough()) {
                sink.flush();
            }
            apply.accept(place);
            return end;
        });
    }

    /** Completes the active file, unless that file is empty. */
    void roll() {
        var _ = change(() -> {
            if (Place.position(end) > 0) {
                beginNextFile();
            }
            return end;
        });
    }

    /** Runs {@code read} under the append lock, so that it never sees a partly applied frame. */
    <T> T betweenFrames(Supplier<T> read) {
        appending.lock();
        try {
            return read.get();
        } finally {
            appending.unlock();
        }
    }

    /** Prepares direct I/O when the load rises, and ends it when the load is gone. To be called about once a second, by one thread. */
    void followLoad() {
        direct.prepare();
        if (sink instanceof DirectSink && direct.policy().isOver()) {
            var _ = change(() -> {
                beginNextFile();
                return end;
            });
        }
    }

    @Override
    public long prepare(Extents extents) {
        int file = extents.file(0);
        long behind = (Place.file(end) - file) * options.fileBytes() + Place.position(end) - extents.position(0);
        if (!LogFolder.isMoved(file) && behind > direct.cacheBytes()) {
            direct.policy().noteLaggingRead(extents.size());
        }
        long cachedFrom = direct.cache().map(TailBuffer::start).orElse(Long.MAX_VALUE);
        writeOut(Math.min(cachedFrom, extents.lastPlace()));
        return cachedFrom;
    }

    @Override
    public long newerHalf() {
        return direct.cache().map(TailBuffer::newerHalf).orElse(Long.MAX_VALUE);
    }

    @Override
    public void writeOut(long upTo) {
        if (!sink.isWritten(upTo)) {
            var _ = change(() -> {
                sink.flush();
                return end;
            });
        }
    }

    @Override
    public boolean holds(long place) {
        return direct.cache().filter(cache -> cache.holds(place)).isPresent();
    }

    @Override
    public boolean wasDirect(int file) {
        return directFiles.contains(file);
    }

    @Override
    public boolean read(long place, ByteBuffer into) {
        return direct.cache().filter(cache -> cache.read(place, into)).isPresent();
    }

    /** Makes the frames before {@code upTo} durable. Callers that arrive during an fsync share the next one (group commit). */
    void sync(long upTo) {
        health.check();
        if (synced < upTo && awaitTurn(upTo)) {
            try {
                syncRound();
            } finally {
                endTurn();
            }
        }
    }

    /** Makes all frames so far durable. */
    void sync() {
        sync(end);
    }

    /** Waits to become the thread that fsyncs. Returns false if another thread's fsync has already covered {@code upTo}. */
    private boolean awaitTurn(long upTo) {
        turns.lock();
        try {
            while (isSyncing && synced < upTo) {
                syncEnded.awaitUninterruptibly();
            }
            if (synced >= upTo) {
                return false;
            }
            isSyncing = true;
            return true;
        } finally {
            turns.unlock();
        }
    }

    private void endTurn() {
        turns.lock();
        try {
            isSyncing = false;
            syncEnded.signalAll();
        } finally {
            turns.unlock();
        }
    }

    private void syncRound() {
        Round round = change(this::endRound);
        try {
            var _ = round.write().run();
            for (AppendedFile file : round.sealed()) {
                file.sync();
            }
            if (!round.sealed().isEmpty()) {
                folder.sync();
            }
            round.active().sync();
            round.active().noteSynced(round.frames().encode(synced, round.end(), options.salt()));
            synced = round.end();
        } catch (IOException | RuntimeException | Error e) {
            throw health.fail("cannot fsync the shared log in " + folder.path(), e);
        } finally {
            round.sealed().forEach(AppendedFile::close);
        }
    }

    private Round endRound() throws IOException {
        long bytes = end - Math.max(synced, Place.startOf(active.number()));
        direct.policy().noteRound(bytes);
        Round round = new Round(sink.endRound(end - synced), List.copyOf(sealed), active, end, unsynced);
        sealed.clear();
        unsynced = new FrameList.Pending();
        return round;
    }

    /** Runs a change under the append lock. A failure may leave a partial frame in the buffer or the file, so it fails all logs. */
    private <T> T change(Disk.Operation<T> change) {
        appending.lock();
        try {
            health.check();
            try {
                return change.run();
            } catch (IOException | RuntimeException | Error e) {
                throw health.fail("cannot write to the shared log in " + folder.path(), e);
            }
        } finally {
            appending.unlock();
        }
    }

    private long put(Frame frame) throws IOException {
        long place = end;
        FrameHeader header = frame.header(synced);
        sink.put(header.encode(options.salt(), place));
        for (ByteBuffer part : frame.body()) {
            sink.put(part);
        }
        unsynced.add(place, frame);
        rows += Math.max(1, frame.entries());
        end = place + header.frameSize();
        return place;
    }

    /** Leaves the fsync of the old file and the directory to the next group commit, so that appends do not wait for the disk. */
    private void beginNextFile() throws IOException {
        var _ = put(Frame.END);
        sink.flush();
        AppendedFile next = create(Math.incrementExact(active.number()));
        sink.begin(next);
        sealed.add(active);
        active = next;
        rows = 0;
        end = Place.startOf(next.number());
        listener.began(next.number());
    }

    /** Creates a file, and chooses the sink that writes it. */
    private AppendedFile create(int number) throws IOException {
        directFiles.remove(number - RECENT_FILES);
        Optional<TailBuffer> cache = direct.forNextFile();
        if (cache.isPresent()) {
            try {
                AppendedFile file = AppendedFile.createDirect(folder, number);
                sink = sink instanceof DirectSink ? sink : new DirectSink(cache.get(), padding);
                directFiles.add(number);
                return file;
            } catch (IOException | UnsupportedOperationException e) {
                AppendedFile file = createBuffered(number); // if this fails too, direct I/O was not the cause
                direct.giveUp(e);
                return file;
            }
        }
        return createBuffered(number);
    }

    private AppendedFile createBuffered(int number) throws IOException {
        AppendedFile file = AppendedFile.create(folder, number);
        if (sink instanceof DirectSink) {
            direct.cache().orElseThrow().clear();
            sink = buffered;
        }
        return file;
    }

    /** Waits for any fsync in progress, but does not start one. Close the {@link Health} first. */
    @Override
    public void close() {
        var _ = awaitTurn(Long.MAX_VALUE);
        appending.lock();
        try {
            sealed.forEach(AppendedFile::close);
            active.close();
        } finally {
            appending.unlock();
            endTurn();
        }
    }
}
