package io.gokafka.storage.rocksdb.legacy;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.api.storage.StorageException;
import io.gokafka.storage.rocksdb.common.Faults;
import io.gokafka.storage.rocksdb.common.RecordFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * Detects two kinds of corruption that RocksDB 11 does not report when it opens a database.
 *
 * <ul>
 *   <li>A flipped bit or a torn write can give a record a type of recycled files, which we never write. RocksDB then reads that record again
 *       and again, before it looks at the checksum ({@code ReadPhysicalRecord} in {@code db/log_reader.cc}).
 *   <li>A manifest that is cut, or has a wrong length in a record, looks torn. RocksDB then opens an earlier state, deletes the later tables,
 *       and replays the newest changes on top. {@link SyncedMark} finds the newest change, so it does not notice the loss.
 * </ul>
 *
 * <p>The database must be closed.
 */
final class OpeningCheck {
    private static final String WAL = ".log";
    private static final long NONE = -1;

    /** Column families that every database gets before its first change. */
    private static final int FAMILIES = 4;

    private OpeningCheck() {}

    /**
     * Checks a database before it is opened read-only, without modifying it.
     *
     * @throws StorageException if a file cannot be read; a {@link CorruptLogException} for corruption
     */
    static void beforeReading(Path directory) {
        check(directory, OpeningCheck::refuse);
    }

    /**
     * Checks a database before startup. A write-ahead log record with a recycled type is given an ordinary type so that its checksum
     * decides, because it may be a torn write rather than corruption.
     *
     * @throws StorageException on failure; a {@link CorruptLogException} for corruption
     */
    static void beforeStart(Path directory) {
        check(directory, RecordFile::makeOrdinary);
    }

    private static void check(Path directory, RecordFile.Recycled inWal) {
        Path current = directory.resolve("CURRENT");
        if (!Files.isRegularFile(current)) {
            return; // RocksDB says what that means, as for a manifest that is missing
        }
        try (Stream<Path> listed = Files.list(directory)) {
            List<Path> files = listed.toList();
            String name = Files.readString(current, ISO_8859_1).strip();
            Optional<Path> manifest =
                    files.stream().filter(file -> name(file).equals(name)).findAny();
            if (manifest.isPresent()) {
                check(manifest.get(), wals(files), inWal);
            }
        } catch (IOException e) {
            throw Faults.ofReading("cannot read the database in " + directory, e);
        } catch (UncheckedIOException e) {
            throw Faults.ofReading(
                    "cannot list the database files in " + directory, Objects.requireNonNull(e.getCause()));
        }
    }

    private static void check(Path manifest, List<Path> wals, RecordFile.Recycled inWal) throws IOException {
        ManifestEnd end = new ManifestEnd();
        RecordFile.read(manifest, OpeningCheck::refuse, end);
        long first = firstSequence(wals, inWal);
        if (first != NONE && end.families() < FAMILIES) { // RocksDB would pass over the changes of the others
            throw new CorruptLogException(
                    manifest + " ends after " + end.families() + " of " + FAMILIES + " column families");
        }
        // The file that was written to at the manifest's end is deleted only after a later record of the manifest.
        if (first > end.lastSequence() + 1 && number(wals.getFirst()) >= end.nextFileNumber()) {
            throw new CorruptLogException(manifest + " ends at sequence number " + end.lastSequence()
                    + ", but the write-ahead log starts at " + first + ": the changes in between are missing");
        }
    }

    /** Reads all files of the write-ahead log. Returns the sequence number of their first change, or {@link #NONE}. */
    private static long firstSequence(List<Path> wals, RecordFile.Recycled recycled) throws IOException {
        AtomicLong first = new AtomicLong(NONE);
        for (Path wal : wals) {
            RecordFile.read(wal, recycled, (content, isFirst, _) -> {
                if (isFirst && content.remaining() >= Long.BYTES) {
                    first.compareAndSet(NONE, content.getLong());
                }
            });
        }
        return first.get();
    }

    /** The oldest first. */
    private static List<Path> wals(List<Path> files) {
        return files.stream()
                .filter(file -> name(file).matches("[0-9]{1,18}\\" + WAL))
                .sorted(Comparator.comparingLong(OpeningCheck::number))
                .toList();
    }

    private static long number(Path wal) {
        return Long.parseLong(name(wal).replace(WAL, ""));
    }

    private static String name(Path file) {
        return file.getFileName().toString();
    }

    private static void refuse(Path file, long position) {
        throw new CorruptLogException("the record at byte " + position + " of " + file + " has an unexpected type");
    }
}
