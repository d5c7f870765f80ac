package io.gokafka.common.storage;

import io.gokafka.common.file.Shortage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Keeps a copy of the bytes that recovery discards although they may have been acknowledged, for an operator to examine. The copies are
 * files in the storage directory, and are not fsynced. Not thread-safe.
 *
 * @param directory the storage directory
 */
public record DiscardedBytes(Path directory) {
    /** How long a copy should be kept. It may hold records that are deleted in the meantime, so it must not stay. */
    public static final Duration RETENTION = Duration.ofHours(12);

    private static final System.Logger LOG = System.getLogger(DiscardedBytes.class.getName());
    private static final String PREFIX = "discarded~"; // cannot collide with a log name
    private static final int COPY_BYTES = 256 << 10;

    /** Opens a new or empty file for writing. */
    public interface Creation {
        /** Creates the file with the storage engine's permissions. */
        FileChannel create(Path file) throws IOException;
    }

    /**
     * Logs the cut and copies a file's bytes from a position to its end. On a full disk the copy is incomplete.
     *
     * @param name identifies the copy, and replaces an earlier one of that name
     */
    public void keep(Path file, long from, String name, Creation creation) throws IOException {
        Path copy = directory.resolve(PREFIX + name);
        LOG.log(
                System.Logger.Level.WARNING,
                "Discarding {0} from byte {1}, where an unclean shutdown left invalid data; a copy is in {2}. Those writes may have been"
                        + " acknowledged, so the affected replicas will not vote until they have heard from a leader or from all their peers",
                file,
                Long.toString(from),
                copy);
        try (FileChannel source = FileChannel.open(file);
                FileChannel target = creation.create(copy)) {
            ByteBuffer bytes = ByteBuffer.allocate(COPY_BYTES);
            for (long at = from; source.read(bytes.clear(), at) > 0; ) {
                for (bytes.flip(); bytes.hasRemaining(); ) {
                    at += target.write(bytes, at - from);
                }
            }
        } catch (IOException e) {
            if (!Shortage.of(e).equals(Optional.of(Shortage.SPACE))) {
                throw e;
            }
            LOG.log(System.Logger.Level.WARNING, "{0} is incomplete, because the disk is full", copy);
        }
    }

    /** Deletes the copies that were made before a time. */
    public void deleteBefore(Instant time) throws IOException {
        try (DirectoryStream<Path> copies = Files.newDirectoryStream(
                directory, file -> file.getFileName().toString().startsWith(PREFIX))) {
            for (Path copy : copies) {
                if (Files.getLastModifiedTime(copy).toInstant().isBefore(time)) {
                    Files.delete(copy);
                }
            }
        }
    }
}
