package io.gokafka.storage.rocksdb.shared;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.api.storage.LogSlice;
import io.gokafka.api.storage.PartitionLog;
import io.gokafka.common.storage.EntryVerifier;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class DirectEvictionTest {
    @Test
    void theBlockThatIsWrittenAgainIsNeverReadFromItsFile(@TempDir Path directory) throws IOException {
        DirectWrites always = new DirectWrites(4 * TailBuffer.BLOCK, () -> true);
        always.prepare();
        try (World world = new World(directory, "24KiB", () -> always)) {
            world.fill(100, "a", "busy");
            assumeTrue(always.forNextFile().isPresent(), "the temporary directory has no direct I/O");
            world.fill(1, "a");
            world.overwrite(world.placeOf("a", 100), 1);
            PartitionLog log = world.log("a");
            try (LogSlice slice = log.read(0, 101, 1 << 20)) {
                var _ = new EntryVerifier(log, log.entryAtOffset(0).orElseThrow()).copy(slice);
                assertEquals(log.sizeInBytes(), slice.size());
            }
        }
    }

    @Test
    void bytesThatWereVerifiedInTheCacheAreCheckedAgainWhenTheyComeFromTheDisk(@TempDir Path directory)
            throws IOException {
        DirectWrites always = new DirectWrites(4 * TailBuffer.BLOCK, () -> true);
        always.prepare();
        try (World world = new World(directory, "24KiB", () -> always)) {
            world.fill(100, "busy");
            assumeTrue(always.forNextFile().isPresent(), "the temporary directory has no direct I/O");
            world.fill(1, "a");
            world.fill(12, "busy"); // the last block would be written again
            world.overwrite(world.placeOf("a", 0), 1);
            PartitionLog log = world.log("a");
            try (LogSlice slice = log.read(0, 1, 1 << 20)) {
                Runnable verify =
                        () -> new EntryVerifier(log, log.entryAtOffset(0).orElseThrow()).verify(slice);
                slice.onEviction(verify);
                verify.run();

                world.fill(100, "busy");
                ByteArrayOutputStream sent = new ByteArrayOutputStream();
                assertThrows(
                        CorruptLogException.class, () -> slice.transferTo(0, slice.size(), Channels.newChannel(sent)));
                assertEquals(0, sent.size());
            }
        }
    }
}
