package io.gokafka.storage.rocksdb.legacy;

import io.gokafka.api.storage.StorageException;
import io.gokafka.common.file.PortableFiles;
import io.gokafka.storage.rocksdb.shared.StorageDirectory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * The files of a storage directory on its way from the legacy layout to a shared log.
 *
 * <p>The shared log is built in {@code converting/}, which earlier releases ignore. The switch moves its files up, and then renames the
 * database, which is the commit point. Before that, the database is the broker's data, and a new attempt moves the files back. After it,
 * only cleanup remains. {@code converting/} is removed last, so its presence tells an interrupted switch from a mix-up of two directories.
 * Release 2cb38e29 refuses a directory with files of both layouts, so it cannot start on half of either.
 */
public record LayoutFiles(Path directory) {
    static final String DATABASE = "db";
    static final String SYNCED = "synced";
    static final String DAMAGED = "damaged";

    private static final String CONVERTED = "db~converted";
    private static final String SOURCE = "source";

    /** Whether the legacy database, or what is left of it, holds the broker's data. */
    public boolean isLegacy() throws IOException {
        boolean hasDatabase = Files.isDirectory(directory.resolve(DATABASE));
        boolean hasRemains = hasDatabase || exists(SYNCED) || exists(DAMAGED);
        if (!hasRemains || !new StorageDirectory(directory).hasSharedLog()) {
            return hasRemains;
        }
        if (!isConverting()) {
            throw new StorageException(
                    directory
                            + " contains both a shared log and a legacy RocksDB database (db, synced): move one of them elsewhere");
        }
        return hasDatabase;
    }

    /** Whether a conversion has started and not finished. */
    public boolean isConverting() {
        return Files.isDirectory(target());
    }

    private boolean exists(String name) {
        return Files.exists(directory.resolve(name));
    }

    /** Where the shared log is built. */
    Path target() {
        return directory.resolve("converting");
    }

    /** Where the database is kept if one of its logs was corrupt. */
    Path kept() {
        return directory.resolve("db~damaged");
    }

    /** Keeps an earlier attempt's copy if it was made from the same database contents, and otherwise starts with an empty directory. */
    void prepare(long sequence) throws IOException {
        for (String name : StorageDirectory.CONTENTS) {
            move(directory.resolve(name), target().resolve(name));
        }
        Path source = target().resolve(SOURCE);
        byte[] expected = (sequence + "\n").getBytes(StandardCharsets.US_ASCII);
        if (Files.notExists(source) || !Arrays.equals(expected, Files.readAllBytes(source))) {
            discardCopy();
            Files.createDirectory(target());
            Files.write(source, expected); // not fsynced: losing it only restarts the copy
            PortableFiles.syncDirectory(directory);
        }
    }

    void discardCopy() throws IOException {
        Files.deleteIfExists(target().resolve(SOURCE)); // first, so that a partly deleted copy is not resumed
        delete(target());
    }

    /** The size of the copy so far, in bytes. */
    long copiedBytes() throws IOException {
        long bytes = 0;
        for (Path file : tree(target())) {
            bytes += Files.isRegularFile(file) ? Files.size(file) : 0;
        }
        return bytes;
    }

    /** Makes the copy the broker's data. Durable on return. */
    void commit(boolean keepsDatabase, Runnable afterStep) throws IOException {
        for (String name : StorageDirectory.CONTENTS) {
            move(target().resolve(name), directory.resolve(name));
            afterStep.run();
        }
        move(directory.resolve(DATABASE), keepsDatabase ? kept() : directory.resolve(CONVERTED));
        afterStep.run();
    }

    /** Removes what a {@link #commit} leaves behind. Safe to repeat. */
    void cleanUp(Runnable afterStep) throws IOException {
        // A shared log has a regular file named db, so that releases below level 13 do not start with an empty
        // database.
        move(target().resolve(DATABASE), directory.resolve(DATABASE));
        for (String name : List.of(SYNCED, DAMAGED, CONVERTED)) {
            afterStep.run();
            delete(directory.resolve(name));
        }
        PortableFiles.syncDirectory(directory);
        afterStep.run();
        delete(target());
        PortableFiles.syncDirectory(directory);
    }

    private void move(Path from, Path to) throws IOException {
        if (Files.exists(from)) {
            Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
            PortableFiles.syncDirectory(directory);
            PortableFiles.syncDirectory(target());
        }
    }

    private static void delete(Path root) throws IOException {
        for (Path path : tree(root).reversed()) {
            Files.delete(path);
        }
    }

    /** Parents come before their children. */
    private static List<Path> tree(Path root) throws IOException {
        try (Stream<Path> paths = Files.exists(root) ? Files.walk(root) : Stream.empty()) {
            return paths.toList();
        }
    }
}
