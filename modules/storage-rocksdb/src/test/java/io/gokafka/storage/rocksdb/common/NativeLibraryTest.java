package io.gokafka.storage.rocksdb.common;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class NativeLibraryTest {
    /** The library is about 17 MB, and is requested whenever a database is opened. */
    @Test
    void itIsUnpackedOnceInTheLifeOfAProcess() throws IOException {
        NativeLibrary.load();
        long before = bytesWritten();
        NativeLibrary.load();
        long written = bytesWritten() - before;
        assertTrue(written < 1 << 20, () -> written + " bytes were written");
    }

    /** By this thread. */
    private static long bytesWritten() throws IOException {
        assumeTrue(Files.exists(Path.of("/proc/thread-self/io")), "needs Linux's /proc");
        String name = "wchar: ";
        return Files.readAllLines(Path.of("/proc/thread-self/io")).stream()
                .filter(line -> line.startsWith(name))
                .mapToLong(line -> Long.parseLong(line.substring(name.length())))
                .findFirst()
                .orElseThrow();
    }
}
