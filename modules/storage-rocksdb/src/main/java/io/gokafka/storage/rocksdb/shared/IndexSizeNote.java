package io.gokafka.storage.rocksdb.shared;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Remembers the size of the index outside its folder, so that a rebuild knows how much space to keep from producers. It is only a hint:
 * it is not fsynced, and a missing or unreadable note counts as 0.
 */
record IndexSizeNote(Path path) {
    /** The note is rewritten when the size has changed by more than one part in this many. */
    private static final int PRECISION = 16;

    static IndexSizeNote beside(LogFolder folder) {
        return new IndexSizeNote(folder.path().resolveSibling("index-size"));
    }

    long read() {
        try {
            return Math.max(0, Long.parseLong(Files.readString(path).strip()));
        } catch (IOException | NumberFormatException _) {
            return 0;
        }
    }

    void update(long bytes) {
        long noted = read();
        if (Math.abs(bytes - noted) > noted / PRECISION) {
            try {
                // Overwritten in place, so that it needs no new space on a full disk.
                Files.writeString(
                        path, "%019d\n".formatted(bytes), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            } catch (IOException _) {
                // The disk is full, and the next flush of the index tries again.
            }
        }
    }
}
