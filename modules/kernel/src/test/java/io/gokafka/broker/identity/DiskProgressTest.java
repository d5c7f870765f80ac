package io.gokafka.broker.identity;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.BrokerReport.DiskMark;
import io.gokafka.broker.datadir.Identity;
import io.gokafka.broker.datadir.ProgressFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
final class DiskProgressTest {
    private static final BrokerId A = new BrokerId("a");
    private static final Identity IDENTITY = new Identity("c", A, new UUID(1, 1), "file", List.of(A), Map.of());

    private static DiskProgress open(Path directory) {
        return new DiskProgress(directory, IDENTITY, 0);
    }

    private static DiskMark run(Path directory, int steps) throws IOException {
        DiskProgress progress = open(directory);
        for (int i = 0; i < steps; i++) {
            progress.advance(() -> {});
        }
        return progress.history().marks().getLast();
    }

    @Test
    void noNumberOfRestartsLooksLikeAnOldDisk(@TempDir Path disk) throws IOException {
        DiskMark seen = run(disk, 3);
        for (int i = 0; i < 20; i++) {
            assertFalse(open(disk).history().lacks(seen));
            run(disk, 1);
        }
    }

    @Test
    void backupStaysOldHoweverLongItRunsUntilAnOperatorAdmitsIt(@TempDir Path disk, @TempDir Path backup)
            throws IOException {
        run(disk, 1);
        Files.copy(disk.resolve("progress.1"), backup.resolve("progress.1"));
        DiskMark seen = run(disk, 2);
        run(backup, 5);
        DiskProgress restored = open(backup);
        assertTrue(restored.history().lacks(seen));
        String token = restored.history().token();
        restored.forgive(0);
        restored.advance(() -> {});
        assertFalse(open(backup).history().lacks(seen));
        assertNotEquals(token, open(backup).history().token());
    }

    @Test
    void valueOfARunningProcessOutlastsFurtherStepsAndStartsButAdmitsOnce(@TempDir Path disk) throws IOException {
        DiskProgress refused = open(disk);
        refused.advance(() -> {});
        String value = refused.history().tokenFor(refused.process());
        refused.advance(() -> {});
        assertTrue(open(disk).history().isAdmittedBy(value));

        run(disk, 2);
        DiskProgress admitted = open(disk);
        assertTrue(admitted.history().isAdmittedBy(value));
        admitted.forgive(0);
        admitted.advance(() -> {});
        assertFalse(open(disk).history().isAdmittedBy(value));
    }

    @Test
    void valuesOfABackupDoNotAdmitTheLatestDirectory(@TempDir Path disk, @TempDir Path backup) throws IOException {
        run(disk, 1);
        Files.copy(disk.resolve("progress.1"), backup.resolve("progress.1"));
        run(disk, 1);
        DiskProgress refused = open(backup);
        for (int steps = 0; steps < 2; steps++) {
            String value = refused.history().tokenFor(refused.process());
            assertTrue(open(backup).history().isAdmittedBy(value));
            assertFalse(open(disk).history().isAdmittedBy(value));
            refused.advance(() -> {});
        }
    }

    @Test
    void eitherFileMayBeDamaged(@TempDir Path disk) throws IOException {
        for (String name : ProgressFile.NAMES) {
            DiskMark seen = run(disk, 2);
            Files.writeString(
                    disk.resolve(name), Files.readString(disk.resolve(name)).replace("own", "0wn"));
            assertFalse(open(disk).history().lacks(seen));
        }
    }

    @Test
    void evidenceAgainstAnOldDiskSurvivesItsAnswersAndARestart(@TempDir Path disk) throws IOException {
        BrokerId other = new BrokerId("b");
        DiskHistory old = new DiskHistory(new UUID(2, 2), List.of()).advance(new UUID(0, 1));
        DiskProgress progress = open(disk);
        progress.saw(other, old.advance(new UUID(0, 1)));
        DiskHistory restored = old.advance(new UUID(0, 2));
        progress.saw(other, restored);
        progress.advance(() -> {});
        assertTrue(restored.lacks(open(disk).seenOf(other).orElseThrow()));
    }
}
