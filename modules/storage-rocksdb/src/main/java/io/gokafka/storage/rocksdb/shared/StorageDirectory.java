package io.gokafka.storage.rocksdb.shared;

import io.gokafka.api.storage.CorruptLogException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/** The directory of a storage with a shared log. */
public record StorageDirectory(Path path) {
    /** The files and directories that hold a closed shared log, apart from its marker and its reserve. */
    public static final List<String> CONTENTS = List.of("log", "checkpoint.1", "checkpoint.2", "index", "index-size");

    private static final String MARKER_TEXT = """
            This directory has a shared log, which gokafka writes from feature level 13 on.
            Earlier versions expect a database here. This file keeps them from starting with empty logs.
            """;

    /** Whether a shared log was begun here. */
    public boolean hasSharedLog() throws IOException {
        for (Path file : List.of(
                folder().path(),
                checkpoints().copies().getFirst(),
                checkpoints().copies().getLast())) {
            if (Disk.sizeOf(file) >= 0) {
                return true;
            }
        }
        return Files.isRegularFile(marker());
    }

    LogFolder folder() {
        return LogFolder.in(path);
    }

    CheckpointFiles checkpoints() {
        return new CheckpointFiles(path);
    }

    /** On the default file system, because RocksDB does its own I/O. */
    Path index() {
        return Path.of(path.resolve("index").toString());
    }

    private Path marker() {
        return path.resolve("db");
    }

    /**
     * Reads the checkpoint; empty if the storage was never fully created.
     *
     * @throws CorruptLogException if both copies are corrupt or missing
     */
    Optional<Checkpoint> read(BiConsumer<Path, String> onDamage) throws IOException {
        Optional<Checkpoint> checkpoint = checkpoints().read(onDamage);
        if (checkpoint.isEmpty()) {
            for (int file : folder().files()) {
                if (file != 1 || Disk.sizeOf(folder().file(file)) > 0) {
                    throw new CorruptLogException(checkpoints().copies().getFirst() + " and its copy are missing");
                }
            }
        }
        return checkpoint;
    }

    /** Creates the files of an empty storage, except for the checkpoint, which it returns for the caller to write. */
    Checkpoint create() throws IOException {
        Disk.replace(marker(), StandardCharsets.UTF_8.encode(MARKER_TEXT));
        Disk.syncDirectory(path);
        Disk.createDirectory(folder().path());
        Disk.create(folder().file(1)).close();
        Disk.syncDirectory(path);
        return Checkpoint.ofNewStorage();
    }
}
