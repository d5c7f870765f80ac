package io.gokafka.storage.file;

import static io.gokafka.fuzz.Bytes.hex;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.LogId;
import io.gokafka.api.config.Settings;
import io.gokafka.api.storage.Finding;
import io.gokafka.api.storage.LogBounds;
import io.gokafka.api.storage.LogConfig;
import io.gokafka.api.storage.OffsetOutOfRangeException;
import io.gokafka.api.storage.PartitionLog;
import io.gokafka.api.storage.ReplicaStore;
import io.gokafka.api.storage.Storage;
import io.gokafka.api.storage.StorageContext;
import io.gokafka.api.storage.StorageException;
import io.gokafka.api.storage.StorageInspection;
import io.gokafka.api.storage.VerifyListener;
import io.gokafka.common.storage.EntryVerifier;
import io.gokafka.fuzz.Bytes;
import io.gokafka.fuzz.Fuzz;
import io.gokafka.fuzz.Repairs;
import io.gokafka.tck.storage.Batches;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Mutates one file of a log. Then verifies the log as the command line does, opens it as a broker does, and reads all of it. */
@Tag("long")
class LogFolderFuzzTest {
    private static final LogId LOG = new LogId("orders-0");
    private static final LogConfig SMALL_SEGMENTS = new LogConfig(300, Duration.ofDays(7));
    private static final Clock CLOCK = Clock.fixed(Instant.ofEpochMilli(Batches.TIME), ZoneOffset.UTC);
    private static final int FRAME_HEADER = 12;
    private static final String INDEX_WITH_NEGATIVE_POSITION =
            "676b69310000008826a067d5000000000000012300000000000000407fffffffffffffff0000000000000001000000000000"
                    + "00db000000000000000200000de0b6b3a763ffff0000000000490000018bcfe5680000000000000000030000000000000002"
                    + "00000000000000920000018bcfe568000000000000000004000000000000000300000000000000db0000018bcfe56800";

    @TempDir
    Path root;

    /** An index has an entry for each batch. A journal would repair the mutated segment. */
    private StorageContext context() {
        return new StorageContext(
                root, new Settings(Map.of("storage.file.index-interval", "64", "storage.file.journal", "0")), CLOCK);
    }

    @ParameterizedTest
    @CsvSource({
        "manifest, manifest, true",
        "manifest-after-crash, manifest, false",
        "sealed-segment, first.log, true",
        "last-segment-after-crash, last.log, false",
        "index, first.index, true",
        "synced-mark, synced, false"
    })
    void logWithOneChangedFile(String name, String ending, boolean closed) throws Exception {
        Map<Path, byte[]> files = filesOfLog(closed);
        List<Path> ofKind = files.keySet().stream()
                .filter(each -> each.toString().endsWith(ending.replaceFirst("first|last", "")))
                .toList();
        Path file = ending.startsWith("last") ? ofKind.getLast() : ofKind.getFirst();
        byte[] sample = Objects.requireNonNull(files.get(file));
        Fuzz.of("log-" + name, bytes -> {
                    restore(files);
                    Files.write(file, bytes);
                    verify();
                    return read();
                })
                .refusesWith(StorageException.class)
                .refusesWith(OffsetOutOfRangeException.class)
                .found(repairFrame(Arrays.copyOf(sample, FRAME_HEADER))) // no content
                .found(repairFrame(Bytes.join(Arrays.copyOf(sample, FRAME_HEADER), new byte[36]))) // no segment
                .found(hex(INDEX_WITH_NEGATIVE_POSITION))
                .samples(List.of(sample))
                .repairsWith(ending.endsWith(".log") ? Repairs::batches : LogFolderFuzzTest::repairFrame)
                .mayAllocateMiB(8)
                .inputs(60)
                .run();
    }

    private Map<Path, byte[]> filesOfLog(boolean closed) throws IOException {
        Map<Path, byte[]> whileOpen;
        try (Storage storage = new FileStorageProvider().open(context());
                ReplicaStore store = storage.open(LOG, SMALL_SEGMENTS)) {
            for (int index = 1; index <= 10; index++) {
                long term = 1L + index / 4;
                store.log()
                        .append(
                                index,
                                List.of(
                                        index % 4 == 0
                                                ? Batches.control(Batches.TIME, term)
                                                : Batches.of(term, "value")));
            }
            store.log().sync();
            whileOpen = files();
        }
        return closed ? files() : whileOpen;
    }

    private Map<Path, byte[]> files() throws IOException {
        Map<Path, byte[]> files = new TreeMap<>();
        for (Path file : paths()) {
            files.put(file, Files.readAllBytes(file));
        }
        return files;
    }

    private List<Path> paths() throws IOException {
        try (Stream<Path> all = Files.walk(root)) {
            return all.filter(Files::isRegularFile).toList();
        }
    }

    private void restore(Map<Path, byte[]> files) throws IOException {
        for (Path file : paths()) {
            Files.delete(file);
        }
        for (Map.Entry<Path, byte[]> file : files.entrySet()) {
            Files.write(file.getKey(), file.getValue());
        }
    }

    private void verify() {
        try (StorageInspection inspection =
                new FileStorageProvider().inspect(context()).orElseThrow()) {
            inspection.verify(LOG, new VerifyListener() {
                @Override
                public void checked(long bytes) {}

                @Override
                public void found(Finding finding) {}
            });
        }
    }

    private LogBounds read() {
        try (Storage storage = new FileStorageProvider().open(context());
                ReplicaStore store = storage.open(LOG, SMALL_SEGMENTS)) {
            PartitionLog log = store.log();
            LogBounds bounds = log.bounds();
            for (long index = bounds.firstIndex(); index <= bounds.lastIndex(); ) {
                long next =
                        EntryVerifier.read(log, index, bounds.lastIndex(), 100).nextIndex();
                assertTrue(next > index, "an entry within the bounds is missing, and the log does not say so");
                index = next;
            }
            log.read(bounds.startOffset(), bounds.endOffset(), 1000).close();
            var _ = log.entryAtTime(Batches.TIME);
            return bounds;
        }
    }

    /** Keeps the first four bytes, which name the kind of the file. */
    private static byte[] repairFrame(byte[] bytes) {
        return bytes.length < FRAME_HEADER
                ? bytes
                : Checksummed.frame(
                        ByteBuffer.wrap(bytes).getInt(), ByteBuffer.wrap(bytes).position(FRAME_HEADER));
    }
}
