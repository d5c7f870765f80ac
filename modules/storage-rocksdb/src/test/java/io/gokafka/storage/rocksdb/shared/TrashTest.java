package io.gokafka.storage.rocksdb.shared;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gokafka.common.file.PortableFiles;
import io.gokafka.faultydisk.Faults;
import io.gokafka.faultydisk.FaultyDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TrashTest {
    private static final int LARGE = (int) (2 * Disk.BACKGROUND_STEP_BYTES + 1_000);

    @TempDir
    private Path directory;

    private Path large(String name) throws IOException {
        return Files.write(directory.resolve(name), new byte[LARGE]);
    }

    @Test
    void aFileLosesItsNameAtOnceAndTheNextProcessFreesItsSpace() throws IOException {
        LogFolder folder = new LogFolder(directory);
        new Trash(folder).add(large("0000000001.log"));
        folder.deleteTemporaryFiles();
        assertEquals(Set.of(), folder.files());
        assertEquals(1, Disk.list(directory).size());

        new Trash(folder).empty();
        assertEquals(List.of(), Disk.list(directory));
    }

    @Test
    void aHardLinkedCopyStaysWhole() throws IOException {
        Path file = large("0000000001.log");
        Path copy = Files.createLink(directory.resolve("copy"), file);
        Trash trash = new Trash(new LogFolder(directory));
        trash.add(file);
        trash.empty();
        assertEquals(List.of(copy), Disk.list(directory));
        assertEquals(LARGE, Files.size(copy));
    }

    @Test
    void aLargeFileIsCutAtWholeStepsWithAnFsyncForEach() throws IOException {
        try (FaultyDisk disk = FaultyDisk.open(directory, FaultyDisk.Options.NONE.withFaults(Faults::whenSyncFails))) {
            var _ = large("0000000001.log");
            LogFolder folder = new LogFolder(disk.root());
            assumeTrue(
                    folder.freeBytes() > PortableFiles.totalSpace(directory) / 9,
                    "a nearly full disk is freed at once");
            Trash trash = new Trash(folder);
            trash.add(folder.file(1));
            assertThrows(IOException.class, trash::empty);
            assertEquals(
                    2 * Disk.BACKGROUND_STEP_BYTES,
                    Files.size(Disk.list(directory).getFirst()));
        }
    }
}
