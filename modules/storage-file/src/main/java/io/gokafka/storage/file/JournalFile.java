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
 * One of the files of a {@link Journal}: written from its start to its end, then kept until each log has synced its own files, then
 * written from its start again. It grows with its first pass; from then on a sync has nothing to write but the bytes.
 *
 * <p>One thread at a time writes. What is owed is looked at by any.
 */
final class JournalFile {

    private final Path directory;
    private final Path path;
    private final long capacity;
    /** Logs that may have something durable here which their own files have not. */
    private final Map<LogId, LogChanges> owed = new ConcurrentHashMap<>();

    private @Nullable FileChannel channel;
    private long pass;
    private long end;

    JournalFile(Path directory, Path path, long capacity) {
        this.directory = directory;
        this.path = path;
        this.capacity = capacity;
    }

    /** Whether nobody needs any more what is in it. */
    boolean isFree() {
        return owed.isEmpty();
    }

    boolean hasRoom(int size) {
        return end + size <= capacity;
    }

    /** From now on it is written from its start. */
    void begin(long newPass) throws IOException {
        if (channel == null || !channel.isOpen()) {
            if (Files.notExists(path)) {
                DiskFiles.createFile(path);
                DiskFiles.syncDirectory(directory);
            }
            channel = FileChannel.open(path, StandardOpenOption.WRITE);
        }
        if (channel.size() > 0) {
            // Else a torn first frame could leave a gap between frames of the pass before, which looks like damage.
            // Only the header changes. It lies in one sector, so a crash cannot tear this write.
            ByteBuffer empty = new JournalFrame(ByteBuffer.allocate(JournalFrame.PAGE)).seal(newPass);
            DiskFiles.writeAll(channel, empty.limit(JournalFrame.HEADER), 0);
            channel.force(false);
        }
        pass = newPass;
        end = 0;
    }

    /** Adds a frame, durably. */
    void write(JournalFrame frame, Map<LogId, LogChanges> logs) throws IOException {
        FileChannel open = channel;
        if (open == null) {
            throw new IllegalStateException(path + " is not open");
        }
        owed.putAll(logs); // before it is there: what is owed is never too little
        ByteBuffer pages = frame.seal(pass);
        DiskFiles.writeAll(open, pages, end);
        open.force(false);
        end += pages.limit();
    }

    /**
     * Has each log sync its own files, several at once when there are many; what cannot is owed as before.
     *
     * @param helpers run that
     */
    void settle(Executor helpers) {
        // A copy: once the last is settled, the file may be written again.
        Queue<Map.Entry<LogId, LogChanges>> left =
                new ConcurrentLinkedQueue<>(Map.copyOf(owed).entrySet());
        int threads = ParallelSyncs.threadsFor(left.size());
        for (int i = 0; i < threads; i++) {
            helpers.execute(() -> settle(left));
        }
    }

    private void settle(Queue<Map.Entry<LogId, LogChanges>> left) {
        for (Map.Entry<LogId, LogChanges> next = left.poll(); next != null; next = left.poll()) {
            if (next.getValue().settle()) {
                owed.remove(next.getKey(), next.getValue());
            }
        }
    }

    /** Whether something here is durable that the log itself cannot make so any more, as it has failed. */
    boolean owes(LogId id) {
        LogChanges log = owed.get(id);
        return log != null && !log.settle();
    }

    /** A log has all of its own, or is gone. */
    void forget(LogId id) {
        owed.remove(id);
    }

    void close() throws IOException {
        if (channel != null) {
            channel.close();
        }
    }
}
