package io.gokafka.broker.partition.read;

import static io.gokafka.broker.fake.TestBatches.plain;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.config.Settings;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.api.storage.LogSlice;
import io.gokafka.api.storage.PartitionLog;
import io.gokafka.api.storage.StorageContext;
import io.gokafka.broker.fake.DamagedFiles;
import io.gokafka.broker.partition.write.PartitionWorld;
import io.gokafka.common.storage.PlacedSlice;
import io.gokafka.faultydisk.Faults;
import io.gokafka.faultydisk.FaultyDisk;
import io.gokafka.storage.file.FileStorageProvider;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What clients are told when a log in files is damaged while it is open. */
final class DamageTest {
    @TempDir
    private Path folder;

    private PartitionWorld world;
    private FaultyDisk disk;
    private volatile Faults faults = Faults.NONE;

    @BeforeEach
    void fill() throws IOException {
        disk = FaultyDisk.open(folder, FaultyDisk.Options.NONE.withFaults(() -> faults));
        world = new PartitionWorld(
                true,
                () -> new FileStorageProvider()
                        .open(new StorageContext(disk.root(), Settings.defaults(), Clock.systemUTC())));
        world.configure(Map.of("segment.bytes", "1048576"));
        for (int i = 0; i < 20; i++) {
            world.produced(plain("value " + i));
        }
        world.restart();
    }

    @AfterEach
    void close() throws IOException {
        faults = Faults.NONE;
        world.close();
        disk.close();
    }

    private PartitionReader reader() {
        return world.partition().reader();
    }

    private ErrorCode refusal(long offset) {
        return assertThrows(RequestException.class, () -> {
                    try (LogSlice slice = reader().read(offset, 100_000)) {
                        slice.toBuffer();
                    }
                })
                .code();
    }

    @Test
    void noByteOfASliceWithADamagedBatchIsSent() throws Exception {
        DamagedFiles.flipABit(folder, "value 7");
        ByteArrayOutputStream sent = new ByteArrayOutputStream();
        try (LogSlice slice = reader().read(0, 100_000)) {
            assertThrows(CorruptLogException.class, () -> slice.transferTo(0, 10, Channels.newChannel(sent)));
            assertThrows(RequestException.class, () -> slice.read(0, ByteBuffer.allocate(10)));
        }
        assertEquals(0, sent.size());
        assertInstanceOf(
                CorruptLogException.class, world.partition().replica().fault().orElseThrow());
    }

    @Test
    void aDamagedBatchIsNotServedAndStopsTheReplica() throws Exception {
        DamagedFiles.flipABit(folder, "value 7");
        assertEquals(ErrorCode.NO_LEADER, refusal(0));
        assertInstanceOf(
                CorruptLogException.class, world.partition().replica().fault().orElseThrow());
    }

    @Test
    void whatIsDamagedElsewhereDoesNotKeepTheRestFromBeingRead() throws Exception {
        DamagedFiles.flipABit(folder, "value 7");
        try (LogSlice slice = reader().read(10, 100_000)) {
            assertTrue(slice.toBuffer().hasRemaining());
        }
        assertTrue(world.partition().replica().fault().isEmpty());
    }

    @Test
    void bytesThatAreMissingAtTheEndStopTheReplica() throws Exception {
        DamagedFiles.cutBefore(folder, "value 17");
        assertEquals(ErrorCode.NO_LEADER, refusal(0));
        assertInstanceOf(
                CorruptLogException.class, world.partition().replica().fault().orElseThrow());
    }

    @Test
    void aPageOfZerosStopsTheReplica() throws Exception {
        DamagedFiles.zero(folder, "value 3", "value 5");
        assertEquals(ErrorCode.NO_LEADER, refusal(0));
    }

    @Test
    void bytesThatTheDiskCannotReadStopTheReplica() {
        faults = Faults.whenReadFails();
        assertEquals(ErrorCode.NO_LEADER, refusal(0));
        assertInstanceOf(
                CorruptLogException.class, world.partition().replica().fault().orElseThrow());
    }

    @Test
    void soDoThoseThatCannotBeReadWhenTheyAreSent() throws Exception {
        for (boolean copied : new boolean[] {false, true}) {
            try (LogSlice slice = reader().read(0, 100_000)) {
                faults = Faults.whenReadFails();
                if (copied) {
                    assertEquals(
                            ErrorCode.NO_LEADER,
                            assertThrows(RequestException.class, slice::toBuffer)
                                    .code());
                } else {
                    assertThrows(
                            CorruptLogException.class,
                            () -> slice.transferTo(
                                    0, slice.size(), Channels.newChannel(OutputStream.nullOutputStream())));
                }
                assertInstanceOf(
                        CorruptLogException.class,
                        world.partition().replica().fault().orElseThrow());
            }
            faults = Faults.NONE;
            world.restart();
        }
    }

    @Test
    void whatWasJustWrittenAndReadIsVerifiedToo() throws Exception {
        world.produced(plain("the newest"));
        try (LogSlice slice = reader().read(20, 100_000)) {
            assertTrue(slice.toBuffer().hasRemaining());
        }
        DamagedFiles.flipABit(folder, "the newest");

        assertEquals(ErrorCode.NO_LEADER, refusal(20));
    }

    @Test
    void whatTheStorageEvictsFromItsMemoryIsVerifiedAgain() throws Exception {
        PartitionLog log = world.partition().replica().log();
        EvictingSlice stored = new EvictingSlice(log.read(0, 20, 100_000), new AtomicReference<>(() -> {}));
        PlacedSlice read = new PlacedSlice(log.entryAtOffset(0).orElseThrow(), stored);
        try (LogSlice slice = new VerifiedSlice(
                log,
                read,
                InstantSource.fixed(Instant.EPOCH),
                _ -> new RequestException(ErrorCode.NO_LEADER, "corrupt"),
                0,
                0)) {
            slice.read(0, ByteBuffer.allocate(10));
            DamagedFiles.flipABit(folder, "value 7");
            assertThrows(CorruptLogException.class, stored.check().get()::run);
        }
    }

    private record EvictingSlice(LogSlice slice, AtomicReference<Runnable> check) implements LogSlice {
        @Override
        public int size() {
            return slice.size();
        }

        @Override
        public long transferTo(long position, long count, WritableByteChannel target) throws IOException {
            return slice.transferTo(position, count, target);
        }

        @Override
        public ByteBuffer toBuffer() {
            return slice.toBuffer();
        }

        @Override
        public void onEviction(Runnable next) {
            check.set(next);
        }

        @Override
        public void close() {
            slice.close();
        }
    }

    @Test
    void whatWaitedForASlowClientIsVerifiedAgain() throws Exception {
        try (LogSlice slice = reader().read(0, 100_000)) {
            assertEquals(10, slice.transferTo(0, 10, Channels.newChannel(OutputStream.nullOutputStream())));
            DamagedFiles.flipABit(folder, "value 7");
            world.advance(VerifiedSlice.CACHED.plusMillis(1));

            assertThrows(
                    CorruptLogException.class,
                    () -> slice.transferTo(0, slice.size(), Channels.newChannel(OutputStream.nullOutputStream())));
        }
    }
}
