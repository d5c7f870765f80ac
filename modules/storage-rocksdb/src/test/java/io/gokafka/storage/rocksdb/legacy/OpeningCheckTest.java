package io.gokafka.storage.rocksdb.legacy;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.storage.CorruptLogException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.FlushOptions;
import org.rocksdb.RocksDBException;

/** A database that is corrupt as a whole is reported as such, and is never converted in an earlier state. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("ci")
class OpeningCheckTest {
    private static final int BLOCK = 32_768;
    private static final int HEADER = 7;

    @TempDir
    Path root;

    private LegacyDirectory directory;

    @BeforeEach
    void unpack() throws IOException {
        directory = LegacyDirectory.unpack(root.resolve("storage"));
    }

    /** The broker quarantines the directory only if opening it reports the corruption too. */
    private String assertCorrupt() throws IOException {
        List<String> names = directory.names();
        String message =
                assertThrows(CorruptLogException.class, directory::convert).getMessage();
        assertThrows(CorruptLogException.class, directory::open);
        assertEquals(names, directory.names());
        return String.valueOf(message);
    }

    private void assertConvertsWhole() throws IOException {
        assertEquals(Map.of(), directory.convert());
        assertEquals(
                LegacyDirectory.expected(Files.createTempDirectory(root, "expected"))
                        .contents(),
                directory.contents());
    }

    @Test
    void recordedDamageHoldsUntilTheOperatorDeletesTheRecord() throws IOException {
        Path mark = Files.writeString(directory.path().resolve("damaged"), "bad block\n");
        assertTrue(assertCorrupt().contains("bad block"));
        Files.delete(mark);
        assertConvertsWhole();
    }

    @Test
    void aMissingBlobFileIsDamage() throws IOException {
        Files.delete(directory.file(".blob"));
        assertTrue(assertCorrupt().contains(".blob"));
    }

    @Test
    void aMissingDatabaseIsDamage() throws IOException {
        Files.move(directory.path().resolve("db"), root.resolve("elsewhere"));
        var _ = assertCorrupt();
    }

    @Test
    void lostSyncedWritesAreDamage() throws IOException {
        Files.write(wal(), Arrays.copyOf(Files.readAllBytes(wal()), BLOCK));
        assertTrue(assertCorrupt().contains("had already been fsynced"));
    }

    @Test
    void inTheManifestARecycledTypeIsDamage() throws IOException {
        byte[] original = Files.readAllBytes(manifest());
        for (int record : records(manifest(), 0)) {
            for (int type : List.of(5, 6, 7, 8, 11, 131)) {
                Files.write(manifest(), original);
                setType(manifest(), record, type);
                String message = assertCorrupt();
                assertTrue(message.contains("byte " + record + " of " + manifest()), message);
            }
        }
    }

    @Test
    void aWriteAheadLogMayBeTornWithAnyType() throws IOException {
        byte[] original = Files.readAllBytes(wal());
        for (int type = 255; type >= 0; type--) {
            Files.write(wal(), original);
            Files.write(
                    wal(),
                    new byte[] {1, 2, 3, 4, 5, 0, (byte) type, 9, 9, 9, 9, 9, 9, 9, 9, 9},
                    StandardOpenOption.APPEND);
            OpeningCheck.repairTornWal(directory.path().resolve("db"));
            directory.inspect().close();
        }
        assertConvertsWhole();
    }

    @Test
    void aSyncedRecordThatHasLostOnlyItsTypeIsRead() throws IOException {
        setType(wal(), records(wal(), BLOCK).get(2), 5);
        assertConvertsWhole();
    }

    @Test
    void aSyncedRecordThatHasLostMoreIsDamage() throws IOException {
        int record = records(wal(), BLOCK).get(2);
        setType(wal(), record, 5);
        LegacyDirectory.flip(wal(), record + HEADER);
        var _ = assertCorrupt();
    }

    @Test
    void anInspectionReportsARecycledTypeAndChangesNothing() throws IOException {
        setType(wal(), records(wal(), 0).get(2), 5);
        byte[] before = Files.readAllBytes(wal());
        assertThrows(CorruptLogException.class, directory::inspect);
        assertArrayEquals(before, Files.readAllBytes(wal()));
    }

    @Test
    void aManifestThatEndsAtAnEarlierRecordIsDamageOrLosesNothing() throws IOException, RocksDBException {
        directory.change((rocks, _) -> {
            try (FlushOptions flush = new FlushOptions().setWaitForFlush(true)) {
                rocks.put(new byte[] {'X'}, new byte[1]);
                rocks.flush(flush);
                rocks.put(new byte[] {'Y'}, new byte[1]);
            }
        });
        assertTrue(errorsOfEachCut().contains("the changes in between are missing"));
    }

    @Test
    void aManifestThatEndsBeforeAColumnFamilyIsDamage() throws IOException {
        assertTrue(errorsOfEachCut().contains("ends after 3 of 4 column families"));
    }

    /** Cuts the manifest before each record. If the database still opens, each log must have all entries or report a gap. */
    private String errorsOfEachCut() throws IOException {
        byte[] original = Files.readAllBytes(manifest());
        List<String> entries = directory.salvage(History.REPAIRED, false);
        StringBuilder errors = new StringBuilder();
        for (int record : records(manifest(), 0)) {
            Files.write(manifest(), Arrays.copyOf(original, record));
            try {
                List<String> inWal = directory.salvage(History.REPAIRED, false);
                assertTrue(inWal.equals(entries) || inWal.contains("gap"), inWal.toString());
                List<String> inTables = directory.salvage(History.LARGE, false);
                assertTrue(inTables.size() == 30 || inTables.contains("gap"), inTables.toString());
            } catch (CorruptLogException e) {
                errors.append(e.getMessage());
            }
        }
        return errors.toString();
    }

    private Path wal() throws IOException {
        return directory.file(".log");
    }

    private Path manifest() throws IOException {
        return directory.file(Files.readString(directory.file("CURRENT")).strip());
    }

    private static void setType(Path file, int record, int type) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[record + HEADER - 1] = (byte) type;
        Files.write(file, bytes);
    }

    /** Where the records of a block begin. */
    private static List<Integer> records(Path file, int block) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(file)).order(ByteOrder.LITTLE_ENDIAN);
        List<Integer> records = new ArrayList<>();
        int end = Math.min(bytes.limit(), block + BLOCK);
        for (int at = block; at + HEADER <= end; at += HEADER + bytes.getShort(at + 4)) {
            records.add(at);
        }
        assertTrue(records.size() > 3, records.toString());
        return records;
    }
}
