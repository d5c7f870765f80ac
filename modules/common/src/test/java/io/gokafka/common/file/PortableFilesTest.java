package io.gokafka.common.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PortableFilesTest {
    private int attempts;

    @Test
    void onlyWindowsSkipsTheSyncOfADirectory(@TempDir Path folder) throws IOException {
        Path cannotBeOpened = folder.resolve("missing");

        PortableFiles.syncDirectory(cannotBeOpened, true);
        assertThrows(IOException.class, () -> PortableFiles.syncDirectory(cannotBeOpened, false));
    }

    @Test
    void theSpaceOfABoundlessDiskCanBeAddedUp() {
        for (long reported : new long[] {Long.MAX_VALUE, Long.MAX_VALUE - (1 << 20), Long.MIN_VALUE}) {
            assertEquals(1L << 52, PortableFiles.boundedSpace(reported));
        }
        assertEquals(0, PortableFiles.boundedSpace(0));
        assertEquals(100L << 40, PortableFiles.boundedSpace(100L << 40));
    }

    @Test
    void windowsRetriesARenameWhileAFileIsInUse() throws IOException {
        rename(true, new AccessDeniedException("manifest"), 3);
        assertEquals(4, attempts);
        rename(true, new FileSystemException("manifest", null, "used by another process"), 1);
        assertEquals(2, attempts);
    }

    @Test
    void theRetriesEnd() {
        assertThrows(AccessDeniedException.class, () -> rename(true, new AccessDeniedException("manifest"), 1000));
    }

    @Test
    void otherFailuresAndOtherSystemsGetNoRetry() {
        assertThrows(NoSuchFileException.class, () -> rename(true, new NoSuchFileException("manifest"), 1));
        assertThrows(AccessDeniedException.class, () -> rename(false, new AccessDeniedException("manifest"), 1));
    }

    private void rename(boolean isWindows, IOException failure, int failures) throws IOException {
        attempts = 0;
        PortableFiles.rename(
                () -> {
                    if (++attempts <= failures) {
                        throw failure;
                    }
                },
                isWindows,
                () -> {});
    }
}
