package io.gokafka.storage.rocksdb.legacy;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.memory.MemoryBudget;
import io.gokafka.api.storage.LogSlice;
import io.gokafka.api.storage.PartitionLog;
import io.gokafka.api.storage.ReplicaStore;
import io.gokafka.api.storage.StorageException;
import io.gokafka.tck.storage.Batches;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads of a log of ten batches of 200 kB, with 1 MB of memory for them. */
class ReadMemoryTest {
    private static final int MEMORY = 1_000_000;

    @TempDir
    Path directory;

    private World world;
    private PartitionLog log;
    private MemoryBudget memory;
    private MemoryBudget sending;

    @BeforeEach
    void fill() {
        world = World.open(directory);
        ReplicaStore store = world.open(World.LOG);
        World.fill(store, 10, 200_000);
        log = store.log();
        memory = world.storage().database().readMemory().copies();
        sending = world.storage().database().readMemory().sending();
        assertTrue(memory.tryTake(memory.available() - MEMORY));
    }

    @AfterEach
    void close() {
        world.close();
        memory.giveBack(memory.used());
        sending.giveBack(sending.used());
    }

    private static byte[] sent(LogSlice slice) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        while (bytes.size() < slice.size()) {
            assertTrue(slice.transferTo(bytes.size(), slice.size(), Channels.newChannel(bytes)) > 0);
        }
        return bytes.toByteArray();
    }

    @Test
    void readsTogetherKeepNoMoreThanTheMemoryAndEachGetsABatch() throws IOException {
        assertTrue(sending.tryTake(sending.available()));
        try (LogSlice first = log.read(0, 10, Integer.MAX_VALUE);
                LogSlice second = log.read(3, 10, Integer.MAX_VALUE);
                LogSlice batch = log.readEntries(4, 4, 1)) {
            assertEquals(4 * batch.size(), first.size());
            assertArrayEquals(sent(batch), sent(second));
            assertEquals(batch.toBuffer(), second.toBuffer());
            assertEquals(MEMORY - first.size(), memory.available());
        }
        assertEquals(MEMORY, memory.available());
    }

    @Test
    void aBatchThatGotNoMemoryIsKeptOnlyWhileItIsSent() throws IOException {
        assertTrue(memory.tryTake(MEMORY));
        long free = sending.available();
        try (LogSlice slice = log.read(3, 10, Integer.MAX_VALUE);
                LogSlice batch = log.readEntries(4, 4, 1)) {
            assertEquals(100, slice.transferTo(0, 100, Channels.newChannel(new ByteArrayOutputStream())));
            assertEquals(free - slice.size(), sending.available());
            assertArrayEquals(sent(batch), sent(slice));
            assertEquals(free, sending.available());
        }
        assertEquals(free, sending.available());
    }

    @Test
    void aBatchThatGotNoMemoryAndWasReplacedIsNotSent() {
        assertTrue(memory.tryTake(MEMORY));
        try (LogSlice slice = log.read(3, 10, Integer.MAX_VALUE)) {
            log.truncateSuffix(4);
            log.append(4, List.of(Batches.of(2, World.text(3, 200_000))));
            assertThrows(StorageException.class, () -> sent(slice));
        }
    }
}
