package io.gokafka.storage.file;

import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.api.storage.StorageException;
import io.gokafka.common.file.PortableFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A small file that is replaced atomically: write a temporary file, fsync it, rename it over the old one, and fsync the directory. After a
 * crash the file holds either the old or the new content. {@link #overwrite} gives the same guarantee at a lower cost.
 *
 * @param directory the parent directory, which must exist
 * @param name the file name
 * @param magic the first four bytes, which identify the file type
 * @param syncs makes a replacement durable. An in-place write does a single fsync of its own instead, which is faster
 */
record AtomicFile(Path directory, String name, int magic, BulkSync syncs) {
    private static final String TEMPORARY = ".tmp";
    private static final int SECTOR = 512;

    /** Creates a file that is always fsynced individually. */
    AtomicFile(Path directory, String name, int magic) {
        this(directory, name, magic, BulkSync.NEVER);
    }

    Path path() {
        return directory.resolve(name);
    }

    static boolean isTemporary(String fileName) {
        return fileName.endsWith(TEMPORARY);
    }

    /**
     * Returns the content, or empty if the file was never written.
     *
     * @throws CorruptLogException if the file is corrupt, or the disk reports a read error
     * @throws StorageException if it cannot be read for any other reason
     */
    Optional<ByteBuffer> read() {
        try {
            Path path = path();
            return DiskFiles.isAbsent(path)
                    ? Optional.empty()
                    : Optional.of(Checksummed.content(magic, Files.readAllBytes(path)));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw new StorageException("cannot read " + path(), ReadFaults.asDamage(e, path(), 0));
        } catch (IllegalArgumentException e) {
            throw new CorruptLogException(path() + " is damaged: " + e.getMessage());
        }
    }

    /** Returns the on-disk bytes for the given content. */
    byte[] bytesOf(ByteBuffer content) {
        return Checksummed.frame(magic, content);
    }

    /**
     * Like {@link #replace}, but writes in place with a single fsync if the length is unchanged and fits in one sector, which disks write
     * atomically. If this call fails or the process dies, the new content may be readable without being on disk; see {@link #writeAgain}.
     */
    void overwrite(ByteBuffer content) throws IOException {
        byte[] frame = bytesOf(content);
        if (frame.length <= SECTOR && DiskFiles.sizeOf(path()) == frame.length) {
            DiskFiles.overwriteSynced(path(), frame);
        } else {
            replace(content);
        }
    }

    /**
     * Makes whatever an unfinished {@link #overwrite} left behind durable. An fsync alone is not enough; {@link TailRewrite} explains why.
     */
    void writeAgain() throws IOException {
        Optional<ByteBuffer> content;
        try {
            content = read();
        } catch (CorruptLogException toldByTheNextRead) {
            return;
        }
        if (content.isPresent()) {
            overwrite(content.get());
        }
    }

    /** Durably replaces the content. */
    void replace(ByteBuffer content) throws IOException {
        Path temporary = directory.resolve(name + TEMPORARY);
        if (!DiskFiles.isAbsent(temporary)) {
            Files.delete(temporary);
        }
        syncs.createSynced(temporary, bytesOf(content));
        PortableFiles.rename(temporary, path());
        syncs.syncDirectory(directory);
    }
}
