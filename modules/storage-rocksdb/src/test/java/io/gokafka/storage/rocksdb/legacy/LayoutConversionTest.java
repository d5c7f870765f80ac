package io.gokafka.storage.rocksdb.legacy;

import static io.gokafka.storage.rocksdb.legacy.LegacyDirectory.PROVIDER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.LogId;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.api.storage.Finding;
import io.gokafka.api.storage.LogConfig;
import io.gokafka.api.storage.LogInspection;
import io.gokafka.api.storage.ReplicaStore;
import io.gokafka.api.storage.Storage;
import io.gokafka.api.storage.StorageContext;
import io.gokafka.api.storage.StorageException;
import io.gokafka.api.storage.StorageInspection;
import io.gokafka.api.storage.VerifyListener;
import io.gokafka.api.storage.Vote;
import io.gokafka.faultydisk.Faults;
import io.gokafka.faultydisk.FaultyDisk;
import io.gokafka.storage.rocksdb.legacy.LegacyDirectory.Content;
import io.gokafka.tck.storage.Batches;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rocksdb.RocksDBException;

/** Converts a directory that release 2cb38e29 wrote. */
@Tag("ci")
class LayoutConversionTest {
    private static final List<String> SHARED_FILES =
            List.of("checkpoint.1", "checkpoint.2", "db", "index", "index-size", "log");

    private static Map<LogId, Content> expected = Map.of();
    private static List<String> expectedQuarantine = List.of();

    @TempDir
    Path root;

    private LegacyDirectory directory;

    @BeforeAll
    static void writeExpected(@TempDir Path path) {
        LegacyDirectory shared = LegacyDirectory.expected(path);
        expected = shared.contents();
        expectedQuarantine = shared.salvage(History.REPAIRED, true);
    }

    @BeforeEach
    void unpack() throws IOException {
        directory = LegacyDirectory.unpack(root.resolve("storage"));
    }

    private static void assertConverted(LegacyDirectory converted) throws IOException {
        assertFalse(PROVIDER.needsConversion(converted.context()));
        assertEquals(expected, converted.contents());
        assertEquals(expectedQuarantine, converted.salvage(History.REPAIRED, true));
        assertEquals(SHARED_FILES, converted.names());
        assertTrue(Files.isRegularFile(converted.path().resolve("db")));
    }

    @Test
    void entriesSegmentsVotesSnapshotsAndQuarantinedLogsAreKept() throws IOException {
        assertEquals(6, expected.size());
        assertEquals(9, expectedQuarantine.size());
        assertTrue(PROVIDER.needsConversion(directory.context()));
        assertEquals(Map.of(), directory.convert());
        assertConverted(directory);
        assertTrue(Objects.requireNonNull(directory.contents().get(History.TRIMMED))
                .vote()
                .isInDoubt());
    }

    @Test
    void anInspectionShowsTheSameLogsBeforeTheConversion() {
        try (StorageInspection inspection = directory.inspect()) {
            assertEquals(expected.keySet(), inspection.list());
            assertEquals(Set.of(History.REPAIRED), inspection.keptAside().keySet());
            expected.forEach((id, content) -> {
                LogInspection log = inspection.open(id);
                assertEquals(content.bounds(), log.bounds());
                assertEquals(content.terms(), log.terms());
                assertEquals(
                        content.entries(),
                        Batches.in(log.readEntries(log.bounds().firstIndex(), 8 << 20)).stream()
                                .map(RecordBatch::buffer)
                                .toList());
                assertEquals(
                        content.entries().stream()
                                .mapToLong(ByteBuffer::remaining)
                                .sum(),
                        log.segments().stream()
                                .mapToLong(stored -> stored.segment().sizeInBytes())
                                .sum());
            });
            List<RecordBatch> hole =
                    Batches.in(inspection.open(History.COMPACTED).readEntries(5, 1));
            assertEquals(List.of(2L), hole.stream().map(RecordBatch::baseOffset).toList());
        }
        assertEquals(List.of(), findings());
        assertEquals(expectedQuarantine, directory.salvage(History.REPAIRED, true));
    }

    @Test
    void openingSaysWhatToDoAndChangesNothing() throws IOException {
        StorageException refused = assertThrows(StorageException.class, directory::open);
        assertFalse(refused instanceof CorruptLogException, "a corrupt storage would be quarantined");
        assertContains("gokafka storage convert --to rocksdb", refused.getMessage());
        assertEquals(List.of("db", "synced"), directory.names());
    }

    @Test
    void aDirectoryWithBothLayoutsIsRefused() throws IOException {
        Files.createDirectory(directory.path().resolve("log"));
        assertContains(
                "contains both",
                assertThrows(StorageException.class, directory::convert).getMessage());
    }

    /** A copy of the directory is what a kill at that moment leaves, because the conversion has no background work. */
    @Test
    void aConversionKilledAtAnyStepResumes() throws IOException {
        List<LegacyDirectory> killed = killAtEachStep();
        assertTrue(killed.size() > 40, killed.size() + " steps");
        for (LegacyDirectory left : killed) {
            assertTrue(PROVIDER.needsConversion(left.context()));
            try (StorageInspection inspection = left.inspect()) {
                assertEquals(expected.keySet(), inspection.list());
            }
            assertEquals(Map.of(), left.convert());
            assertConverted(left);
        }
    }

    @Test
    void aCorruptLogKeepsItsMarkAfterAKillAtAnyStep() throws IOException {
        LegacyDirectory.flip(directory.file(".blob"), 450_000);
        List<LegacyDirectory> killed = killAtEachStep();
        // The last steps are those around the mark.
        for (LegacyDirectory left : killed.subList(killed.size() - 12, killed.size())) {
            var _ = left.convert();
            assertOnlyCorrupt(History.LARGE, left);
        }
    }

    private List<LegacyDirectory> killAtEachStep() {
        List<LegacyDirectory> killed = new ArrayList<>();
        var _ = PROVIDER.convert(directory.context(), _ -> {
            Path copy = root.resolve("killed" + killed.size());
            try (Stream<Path> tree = Files.walk(directory.path())) {
                for (Path path : tree.toList()) {
                    Files.copy(path, copy.resolve(directory.path().relativize(path)));
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            killed.add(new LegacyDirectory(copy));
        });
        return killed;
    }

    @Test
    void aResumedConversionDoesNotCopyAgain() throws IOException {
        stopBeforeTheCommit();
        Path first = directory.path().resolve("log/0000000001.log");
        Files.createLink(root.resolve("first"), first);
        directory.convert();
        assertTrue(Files.isSameFile(root.resolve("first"), first));
        try (Stream<Path> files = Files.list(first.getParent())) {
            assertTrue(files.mapToLong(file -> file.toFile().length()).sum() < 3_500_000);
        }
    }

    @Test
    void aCopyThatDiffersIsMadeAgain() throws IOException {
        stopBeforeTheCommit();
        LegacyDirectory.flip(directory.path().resolve("log/0000000001.log"), 2_000_000);
        assertEquals(Map.of(), directory.convert());
        assertConverted(directory);
    }

    @Test
    void changesByThePreviousReleaseBetweenTwoAttemptsAreKept() throws RocksDBException {
        stopBeforeTheCommit();
        directory.change((rocks, _) -> rocks.delete("Lempty-0".getBytes(StandardCharsets.UTF_8)));
        directory.convert();
        Map<LogId, Content> changed = new TreeMap<>(expected);
        changed.remove(new LogId("empty-0"));
        assertEquals(changed, directory.contents());
    }

    private void stopBeforeTheCommit() {
        assertThrows(
                CancellationException.class,
                () -> PROVIDER.convert(directory.context(), _ -> {
                    if (Files.exists(directory.path().resolve("log"))) {
                        throw new CancellationException();
                    }
                }));
    }

    @Test
    void aDiskThatFillsUpAtAnyStepLosesNothing() throws IOException {
        AtomicBoolean isFull = new AtomicBoolean();
        int failures = 0;
        try (FaultyDisk disk = FaultyDisk.open(
                directory.path(),
                FaultyDisk.Options.NONE.withFaults(() -> isFull.get() ? Faults.whenFull() : Faults.NONE))) {
            StorageContext context = new LegacyDirectory(disk.root()).context();
            for (int fullAt = 0; PROVIDER.needsConversion(context); fullAt++) {
                AtomicInteger left = new AtomicInteger(fullAt);
                isFull.set(fullAt == 0);
                try {
                    var _ = PROVIDER.convert(context, _ -> isFull.set(left.decrementAndGet() <= 0));
                } catch (StorageException e) {
                    assertContains("more bytes are needed", e.getMessage());
                    failures++;
                }
            }
        }
        assertTrue(failures > 10, failures + " failures");
        assertConverted(directory);
    }

    @Test
    void aCorruptBatchMarksItsLogAndTheRestOfItIsKept() throws IOException {
        LegacyDirectory.flip(directory.file(".blob"), 450_000);
        assertContains("entry 5", findings().toString());
        List<String> remaining = new ArrayList<>(directory.salvage(History.LARGE, false));
        assertEquals("gap", remaining.remove(4));
        assertEquals(29, remaining.size());

        assertContains("entry 5", directory.convert().get(History.LARGE));

        assertOnlyCorrupt(History.LARGE, directory);
        assertEquals(remaining, directory.salvage(History.LARGE, false));
        assertContains("entry 5", findings().toString());
        try (Storage storage = directory.open()) {
            var _ = storage.setAside(History.LARGE);
            try (ReplicaStore fresh = storage.open(History.LARGE, LogConfig.DEFAULT)) {
                assertEquals(Vote.NONE, fresh.votes().load());
            }
        }
        remaining.addFirst("gap");
        assertEquals(remaining, directory.salvage(History.LARGE, true));
    }

    /** The keys are those of log 1, which is {@link History#LARGE}. */
    @ParameterizedTest
    @CsvSource({
        "start, DEFAULT, 5300000001, 00, 0",
        "vote, DEFAULT, 5600000001, 00, 30",
        "snapshot, SNAPSHOTS, 00000001, 00, 30",
        "first batch, ENTRIES, 00000001000000000000000000000001, , 29",
        "last batch, ENTRIES, 0000000100000002000000000000001e, , 29",
        "last position, POSITIONS, 0000000100000002000000000000001e, 00, 30"
    })
    void otherCorruptionMarksTheLogToo(
            String what, LegacyDatabase.Family family, String key, @Nullable String value, int batches)
            throws IOException, RocksDBException {
        directory.change((rocks, families) -> {
            if (value == null) {
                rocks.delete(
                        families.get(LegacyDatabase.Family.ALL.indexOf(family)),
                        HexFormat.of().parseHex(key));
            } else {
                rocks.put(
                        families.get(LegacyDatabase.Family.ALL.indexOf(family)),
                        HexFormat.of().parseHex(key),
                        HexFormat.of().parseHex(value));
            }
        });
        assertFalse(findings().isEmpty(), what);
        assertEquals(Set.of(History.LARGE), directory.convert().keySet());
        assertOnlyCorrupt(History.LARGE, directory);
        assertEquals(batches, directory.salvage(History.LARGE, false).size());
    }

    private static void assertOnlyCorrupt(LogId id, LegacyDirectory converted) throws IOException {
        Map<LogId, Content> others = new TreeMap<>(expected);
        others.remove(id);
        assertEquals(others, converted.contents());
        try (Storage storage = converted.open()) {
            assertTrue(storage.list().contains(id));
            assertThrows(CorruptLogException.class, () -> storage.open(id, LogConfig.DEFAULT));
        }
        assertTrue(converted.names().contains("db~damaged"));
    }

    private List<String> findings() {
        List<String> findings = new ArrayList<>();
        VerifyListener listener = new VerifyListener() {
            @Override
            public void checked(long bytes) {}

            @Override
            public void found(Finding finding) {
                findings.add(finding.what());
            }
        };
        try (StorageInspection inspection = directory.inspect()) {
            inspection.verifyShared(listener);
            inspection.list().forEach(id -> inspection.verify(id, listener));
        }
        return findings;
    }

    private static void assertContains(String part, @Nullable String text) {
        assertTrue(String.valueOf(text).contains(part), text);
    }
}
