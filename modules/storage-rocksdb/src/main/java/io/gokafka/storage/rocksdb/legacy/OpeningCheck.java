package io.gokafka.storage.rocksdb.legacy;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.api.storage.StorageException;
import io.gokafka.storage.rocksdb.common.Faults;
import io.gokafka.storage.rocksdb.common.RecordFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * Detects corruption that RocksDB 11 does not report when it opens a database. Besides lost writes and recorded damage, there are two kinds:
 *
 * <ul>
 *   <li>A flipped bit or a torn write can give a record a type of recycled files, which we never write. RocksDB then reads that record again
 *       and again, before it looks at the checksum ({@code ReadPhysicalRecord} in {@code db/log_reader.cc}).
 *   <li>A manifest that is cut, or has a wrong length in a record, looks torn. RocksDB then opens an earlier state, deletes the later tables,
 *       and replays the newest changes on top. {@link #checkSynced} finds the newest change, so it does not notice the loss.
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
     * @return whether sequence numbers are skipped between the manifest and the write-ahead log; see {@link #checkFiles}
     * @throws StorageException if a file cannot be read; a {@link CorruptLogException} for corruption
     */
    static boolean beforeReading(Path directory) {
        return check(directory, OpeningCheck::refuse);
    }

    /**
     * Like {@link #beforeReading}, but gives a write-ahead log record with a recycled type an ordinary type so that its checksum decides,
     * because it may be a torn write rather than corruption.
     *
     * @throws StorageException on failure; a {@link CorruptLogException} for corruption
     */
    static void repairTornWal(Path directory) {
        var _ = check(directory, RecordFile::makeOrdinary);
    }

    /**
     * Compares an open database's files with its manifest. RocksDB notices a missing blob file only when it reads from it.
     *
     * @param live the names in the manifest, each with a leading slash
     * @param skipsSequences if so, a table that the manifest does not list holds the skipped changes. That happens when a manifest is cut
     *     within the records of the startup that created it, which {@link #beforeReading} cannot detect
     */
    static void checkFiles(Path directory, List<String> live, boolean skipsSequences) {
        for (String name : live) {
            if (Files.notExists(directory.resolve(name.substring(1)))) {
                throw new CorruptLogException("database file " + directory + name + " is missing");
            }
        }
        try (Stream<Path> files = Files.list(directory)) {
            if (skipsSequences
                    && files.anyMatch(file -> name(file).endsWith(".sst") && !live.contains("/" + name(file)))) {
                throw new CorruptLogException("the manifest in " + directory + " lacks the latest tables");
            }
        } catch (IOException e) {
            throw Faults.ofReading("cannot list the database files in " + directory, e);
        }
    }

    /**
     * Checks that a database contains every fsynced write. The mark is a sequence number and its CRC-32C. It was not fsynced itself, so it
     * may be stale, torn or missing, but it never claims too much.
     *
     * @param found the last sequence number that was recovered
     */
    static void checkSynced(Path mark, long found) {
        ByteBuffer bytes = ByteBuffer.wrap(read(mark).orElse(new byte[0]));
        if (bytes.remaining() != Long.BYTES + Integer.BYTES) {
            return;
        }
        CRC32C crc = new CRC32C();
        crc.update(bytes.slice(0, Long.BYTES));
        if (bytes.getInt(Long.BYTES) == (int) crc.getValue() && found < bytes.getLong(0)) {
            throw new CorruptLogException(
                    "the database next to " + mark + " ends at sequence number " + found + ", but " + bytes.getLong(0)
                            + " had already been fsynced: its write-ahead log is damaged or files are missing");
        }
    }

    /** Checks that no broker has recorded corruption in a storage directory. An operator can delete the record to read what is left. */
    static void checkNotMarked(Path directory) {
        Path file = directory.resolve(LayoutFiles.DAMAGED);
        read(file).ifPresent(text -> {
            throw new CorruptLogException(
                    "the database in " + directory + " was marked as damaged when it was last used: "
                            + new String(text, StandardCharsets.UTF_8).strip() + " (recorded in " + file + ")");
        });
    }

    private static Optional<byte[]> read(Path file) {
        try {
            return Files.notExists(file) ? Optional.empty() : Optional.of(Files.readAllBytes(file));
        } catch (IOException e) {
            throw Faults.ofReading("cannot read " + file, e);
        }
    }

    private static boolean check(Path directory, RecordFile.Recycled inWal) {
        Path current = directory.resolve("CURRENT");
        if (!Files.isRegularFile(current)) {
            return false; // RocksDB reports this itself, like a missing manifest
        }
        try (Stream<Path> listed = Files.list(directory)) {
            List<Path> files = listed.toList();
            String name = Files.readString(current, ISO_8859_1).strip();
            Optional<Path> manifest =
                    files.stream().filter(file -> name(file).equals(name)).findAny();
            return manifest.isPresent() && check(manifest.get(), wals(files), inWal);
        } catch (IOException e) {
            throw Faults.ofReading("cannot read the database in " + directory, e);
        } catch (UncheckedIOException e) {
            throw Faults.ofReading(
                    "cannot list the database files in " + directory, Objects.requireNonNull(e.getCause()));
        }
    }

    private static boolean check(Path manifest, List<Path> wals, RecordFile.Recycled inWal) throws IOException {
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
        return first > end.lastSequence() + 1;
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
