package io.gokafka.broker.feature.tiering;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.record.RecordBatchBuilder;
import io.gokafka.api.request.Acks;
import io.gokafka.api.request.Backup;
import io.gokafka.api.request.BackupStatus;
import io.gokafka.api.request.CreateBackup;
import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.DeleteRecords;
import io.gokafka.api.request.DescribeBackups;
import io.gokafka.api.request.ListBackups;
import io.gokafka.api.request.Produce;
import io.gokafka.api.request.RestoreBackup;
import io.gokafka.api.request.VerifyBackup;
import io.gokafka.broker.lifecycle.WholeBrokers;
import io.gokafka.tck.consensus.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Interrupted backups, and backups of a cluster that is missing a leader or a tiered object. */
@Tag("ci")
final class PartialBackupsTest extends TieringFixture {
    private BackupStatus attempt(boolean full) {
        long ticket = cluster().retry(new CreateBackup(full)).ticket();
        return Await.value(
                        "the backup ends",
                        () -> Optional.of(cluster().retry(new DescribeBackups()))
                                .filter(now -> now.answeredTicket() >= ticket))
                .status();
    }

    private Backup backUp(boolean full) {
        BackupStatus status = attempt(full);
        assertEquals("", status.problem());
        return status.last().orElseThrow();
    }

    private List<String> problems() {
        return cluster().retry(new VerifyBackup("latest", "", 0)).problems();
    }

    private void assertRestores(long end) {
        cluster().retry(new RestoreBackup(UUID.randomUUID(), "latest", "", List.of(TOPIC), "before", 1, false, false));
        Await.until(
                "the restore ends",
                () -> cluster()
                                .retry(new DescribeBackups())
                                .restore()
                                .orElseThrow()
                                .stage()
                        == DescribeBackups.Stage.DONE);
        assertReads("before", 0, end);
    }

    @Test
    @Tag("long")
    void aTopicWithoutALeaderIsLeftOutAndTheBackupIsNotCalledGood() throws IOException {
        String store = Files.createDirectories(folder.resolve("store")).toUri().toString();
        clusters.add(new WholeBrokers(folder.resolve("three"))
                .startCluster(3, Map.of("object-store", store, "backup-exclude-topics", "scratch-*")));
        create(Map.of("retention.ms", "-1"));
        cluster().retry(new CreateTopic("single", 3, 1, Map.of(), false));
        cluster().retry(new CreateTopic("scratch-1", 3, 1, Map.of(), false));
        Backup whole = backUp(false);
        assertEquals(2, whole.topics());
        cluster().stopMetadataLeader();
        long end = write(10); // the other topic has a leader again

        BackupStatus status = attempt(false);
        assertTrue(
                status.problem()
                        .matches(
                                "backup 2-\\S+ is partial: topic 'single' was skipped because partition single-. has no leader"),
                status.problem());
        assertEquals(Optional.of(whole), status.last());
        assertEquals(
                List.of(false, true),
                cluster().retry(new ListBackups("")).backups().stream()
                        .map(Backup::isPartial)
                        .toList());
        assertEquals(1, problems().size());
        String refusal = cluster()
                .refusal(new RestoreBackup(
                        UUID.randomUUID(), whole.id(), "", List.of(), "", 0, false, false, List.of(), false, true))
                .message();
        assertTrue(refusal.contains("--replace cannot back up"), refusal);
        assertRestores(end);
    }

    @Test
    void aLostTieredObjectMakesBackupsPartialUntilItsRecordsAreGivenUp() throws IOException {
        start("one");
        create(TIERED);
        tier(10);
        tier(10);
        Files.delete(objects().getFirst());

        String problem = attempt(false).problem();
        assertTrue(problem.contains("is partial: partition events-0 is missing offsets 0 to 9"), problem);
        cluster().retry(new DeleteRecords(TOPIC, 0, 10, TIMEOUT));
        assertFalse(backUp(false).isPartial());
    }

    @Test
    void aLostTieredObjectWhoseRecordsAreOnTheDiskLeavesTheBackupWhole() throws IOException {
        start("one");
        create(TIERED);
        tier(10);
        cluster().ask(alter("local.retention.bytes=-1"));
        long end = write(10);
        var _ = backUp(false);
        cluster().ask(alter("remote.log.copy.disable=true", "local.retention.bytes=-2"));
        Files.delete(objects().getLast());

        assertTrue(backUp(false).uploadedBytes() > 0);
        assertRestores(end);
    }

    @Test
    void aFullBackupNeedsNoTieredObject() throws IOException {
        start("one");
        create(TIERED);
        tier(10);
        tier(10);
        var _ = backUp(false);
        Backup full = backUp(true);
        assertEquals(full.bytes(), full.uploadedBytes());
        for (Path object : objects()) {
            Files.delete(object);
        }

        assertEquals(List.of(), problems());
        assertRestores(20);
    }

    @Test
    void theNextLeaderGoesOnWithTheUploadsOfAnInterruptedBackup() throws IOException {
        start("one");
        create(Map.of("retention.ms", "-1"));
        for (int i = 0; i < 30; i++) {
            cluster()
                    .retry(new Produce(
                            TOPIC,
                            0,
                            Acks.ALL,
                            RecordBatchBuilder.single(0, null, new byte[900_000], List.of()),
                            TIMEOUT));
        }
        Backup first = backUp(false);
        clusters.removeLast().close();
        Files.delete(
                folder.resolve("store/points").resolve(first.id())); // as if the leader had ended before its last step

        start("one");
        Backup next = backUp(false);
        assertEquals(first.bytes(), next.bytes());
        assertTrue(next.uploadedBytes() < first.bytes() / 2, next.toString());
        assertEquals(List.of(), problems());
    }

    @Test
    void damageThatAFullBackupHasFoundIsNotForgotten() throws IOException {
        start("one");
        create(TIERED);
        tier(10);
        Path object = objects().getFirst();
        byte[] good = Files.readAllBytes(object);
        Files.write(object, new byte[good.length]);

        assertTrue(attempt(true).problem().contains("is partial"));
        assertTrue(attempt(false).problem().contains("is partial"));
        Files.write(object, good);
        assertEquals(0, backUp(false).uploadedBytes());
    }
}
