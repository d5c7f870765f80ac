package io.gokafka.storage.file;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.storage.LogSlice;
import io.gokafka.faultydisk.FaultyDisk;
import io.gokafka.tck.storage.Batches;
import io.gokafka.tck.storage.StorageFixture;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The contract on a file system that has Windows' rules for open files.
 *
 * <ul>
 *   <li>A folder that has an open file cannot be renamed. The file storage deletes or quarantines the log file by file,
 *       when a consumer still reads from that log.
 *   <li>An open file cannot be replaced. The file storage replaces only small files, which it does not keep open. A
 *       rename is retried for a second.
 *   <li>A mapped file can be neither deleted nor truncated. The file storage maps no file.
 * </ul>
 *
 * <p>The model lets a deleted open file lose its name at once, as NTFS on Windows 11 does. FAT and network shares keep
 * that name until the file is closed.
 */
@Tag("slow")
class WindowsRulesTest extends FileStorageTest {
    @Override
    protected Path mount(Path directory) {
        try {
            return FaultyDisk.withWindowsRules(directory).root();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    protected void copyAsAfterCrash(Path from, Path to) throws IOException {
        super.copyAsAfterCrash(Path.of(from.toString()), Path.of(to.toString()));
    }

    @Test
    void aLogIsDeletedWhileAConsumerGetsItsRecords() {
        removeUnderAReader(() -> world().storage().delete(StorageFixture.LOG));
    }

    @Test
    void aLogIsSetAsideAndDiscardedWhileAConsumerGetsItsRecords() {
        removeUnderAReader(() -> {
            world().storage().setAside(StorageFixture.LOG);
            assertEquals(
                    Set.of(StorageFixture.LOG), world().storage().keptAside().keySet());
            world().storage().discardAside(StorageFixture.LOG);
        });
    }

    private void removeUnderAReader(Runnable removal) {
        world().fill(1, 40);
        world().log().sync();
        List<String> values = world().values();
        try (LogSlice slice = world().log().read(0, 40, Integer.MAX_VALUE)) {
            world().store().close();

            removal.run();

            assertEquals(Set.of(), world().storage().list());
            assertEquals(Set.of(), world().storage().keptAside().keySet());
            assertEquals(values, Batches.values(slice));
        }
    }
}
