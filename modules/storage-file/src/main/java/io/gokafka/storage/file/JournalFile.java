package io.gokafka.storage.file;

import io.gokafka.api.LogId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * One file of a {@link Journal}. It is filled from start to end (one pass), kept until every log in it has fsynced its own files (has
 * settled), and then reused from the start. The file is extended ahead of its frames, so an fsync writes only the frame and not the file
 * length.
 *
 * <p>Only one thread writes at a time. Any thread may check which logs are unsettled.
 */
final class JournalFile {

    /** The file is extended by this many zero bytes at a time. Merely reserving the space would still cost a metadata write per frame. */
    private static final int GROWTH = 256 << 10;

    private final Path directory;
    private final Path path;
    private final long capacity;
    /** Logs that may have data that is durable here but not yet in their own files. */
    private final Map<LogId, LogSyncs> owed = new ConcurrentHashMap<>();

    /** The logs that no helper has started to settle. */
    private Queue<Map.Entry<LogId, LogSyncs>> unsettled = new ConcurrentLinkedQueue<>();

    private int helpersStarted;
    private int maxHelpers;

    private @Nullable FileChannel channel;
    private long length;
    private long pass;
    private long end;
    private boolean isExpired;

    JournalFile(Path directory, Path path, long capacity) {
        this.directory = directory;
        this.path = path;
        this.capacity = capacity;
    }

    /** Whether the content is no longer needed, so that the file can be reused. */
    boolean isFree() {
        return owed.isEmpty();
    }

    boolean hasRoom(int size) {
        return end + size <= capacity;
    }

    /** Makes the next {@link #begin} erase the file's content. */
    void expire() {
        isExpired = length > 0;
    }

    boolean isExpired() {
        return isExpired;
    }

    /** Starts a new pass at the beginning of the file. */
    void begin(long newPass) throws IOException {
        if (channel == null || !channel.isOpen()) {
            if (Files.notExists(path)) {
                DiskFiles.createFile(path);
                DiskFiles.syncDirectory(directory);
            }
            channel = FileChannel.open(path, StandardOpenOption.WRITE);
        }
        if (channel.size() > 0) {
            // Otherwise a torn first frame could leave a gap between frames of the previous pass, which would look
            // like corruption. Only the header changes, and it fits in one sector, so a crash cannot tear this write.
            ByteBuffer empty = new JournalFrame(ByteBuffer.allocate(JournalFrame.PAGE)).seal(newPass);
            DiskFiles.writeAll(channel, empty.limit(JournalFrame.HEADER), 0);
            channel.force(false);
        }
        if (isExpired) {
            channel.truncate(0).force(true);
            isExpired = false;
        }
        length = channel.size();
        pass = newPass;
        end = 0;
    }

    /** Durably appends a frame. */
    void write(JournalFrame frame, Map<LogId, LogSyncs> logs) throws IOException {
        FileChannel open = channel;
        if (open == null) {
            throw new IllegalStateException(path + " is not open");
        }
        owed.putAll(logs); // before the write, so that the map never misses a log
        ByteBuffer pages = frame.seal(pass);
        DiskFiles.writeAll(open, pages, end);
        long next = end + pages.limit();
        growBeyond(open, Math.min(capacity, next + JournalFrame.PAGE));
        if (next < capacity) {
            DiskFiles.writeAll(open, JournalFrame.endMark(pass), next);
        }
        open.force(false);
        end = next;
    }

    private void growBeyond(FileChannel open, long position) throws IOException {
        if (position > length) {
            length = Math.min(capacity, position + GROWTH);
            DiskFiles.writeAll(open, ByteBuffer.allocate((int) (length - position)), position);
        }
    }

    /** The fraction of the file that this pass has written, from 0 to 1. */
    double usedPart() {
        return (double) end / capacity;
    }

    /**
     * Has each log fsync its own files; a log that fails to do so stays in {@code owed}. Starts with a single helper, so that the fsyncs
     * barely affect producers.
     *
     * @param helpers runs the fsyncs
     */
    void settle(Executor helpers) {
        // Use a copy, because the file may be reused as soon as the last log has settled.
        unsettled = new ConcurrentLinkedQueue<>(Map.copyOf(owed).entrySet());
        maxHelpers = ParallelSyncs.threadsFor(owed.size());
        helpersStarted = 0;
        hurry(helpers, 0);
    }

    /**
     * Adds helpers as the time for settling runs out.
     *
     * @param urgency from 0 to 1: how full the other file is
     */
    void hurry(Executor helpers, double urgency) {
        Queue<Map.Entry<LogId, LogSyncs>> left = unsettled;
        for (; !left.isEmpty() && helpersStarted < Math.max(1, urgency * maxHelpers); helpersStarted++) {
            helpers.execute(() -> settle(left));
        }
    }

    private void settle(Queue<Map.Entry<LogId, LogSyncs>> left) {
        for (Map.Entry<LogId, LogSyncs> next = left.poll(); next != null; next = left.poll()) {
            if (next.getValue().settle()) {
                owed.remove(next.getKey(), next.getValue());
            }
        }
    }

    /** Whether this file holds durable data that the log can no longer fsync itself, because the log has failed. */
    boolean owes(LogId id) {
        LogSyncs log = owed.get(id);
        return log != null && !log.settle();
    }

    /** Forgets a log that has all of its data in its own files, or no longer exists. */
    void forget(LogId id) {
        owed.remove(id);
    }

    void close() throws IOException {
        if (channel != null) {
            channel.close();
        }
    }
}
