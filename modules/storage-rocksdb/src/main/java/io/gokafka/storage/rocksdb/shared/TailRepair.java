package io.gokafka.storage.rocksdb.shared;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Durably makes the files match what a {@link Replay} recovered. Every step is idempotent, so a crash during repair is safe. */
final class TailRepair {
    private static final int COPY_BYTES = 256 << 10;

    private TailRepair() {}

    /**
     * Repairs the tail and returns whether it still matches the replay. After a failed fsync, Linux may evict pages that the replay read
     * but that never reached the disk, in which case the caller must replay again.
     */
    static boolean run(LogFolder folder, Replay.Result replay) throws IOException {
        int last = Place.file(replay.end());
        for (int file : folder.files().tailSet(Place.file(replay.synced()))) {
            if (file > last) {
                Files.delete(folder.file(file));
            } else {
                long from = file == Place.file(replay.synced()) ? Place.position(replay.synced()) : 0;
                long to = file == last ? Place.position(replay.end()) : Long.MAX_VALUE;
                var _ = Disk.uninterruptibly(() -> writeAgain(folder.file(file), from, to));
            }
        }
        folder.deleteTemporaryFiles();
        folder.sync();
        return Disk.uninterruptibly(() -> isWhole(folder, replay));
    }

    private static boolean isWhole(LogFolder folder, Replay.Result replay) throws IOException {
        long place = replay.synced();
        while (place < replay.end()) {
            try (FrameScanner scanner =
                    new FrameScanner(folder, place, replay.from().salt())) {
                for (int file = Place.file(place); Place.file(place) == file && place < replay.end(); ) {
                    if (!(scanner.next().orElse(null) instanceof FrameScanner.Whole frame)) {
                        return false;
                    }
                    place = frame.header().type() == FrameType.END
                            ? Place.startOf(file + 1)
                            : place + frame.header().frameSize();
                }
            }
        }
        return true;
    }

    /**
     * Truncates a file and rewrites its unsynced tail. Another fsync alone is not enough: after a failed fsync, Linux marks the pages clean
     * even though they never reached the disk. It starts at a block boundary, as the last direct write did.
     */
    private static long writeAgain(Path file, long from, long to) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            long length = Math.min(to, channel.size());
            channel.truncate(length);
            ByteBuffer bytes = ByteBuffer.allocate(COPY_BYTES);
            for (long at = from & -TailBuffer.BLOCK; at < length; at += COPY_BYTES) {
                Disk.write(channel, bytes.slice(0, Disk.read(channel, bytes, at)), at);
            }
            channel.force(true);
            return length;
        }
    }
}
