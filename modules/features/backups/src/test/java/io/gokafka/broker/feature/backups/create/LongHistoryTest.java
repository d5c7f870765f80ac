package io.gokafka.broker.feature.backups.create;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.Backup;
import io.gokafka.broker.feature.backups.store.Archive;
import io.gokafka.broker.feature.backups.store.Archives;
import io.gokafka.broker.feature.backups.store.BackupId;
import io.gokafka.broker.feature.backups.store.Limits;
import io.gokafka.broker.feature.backups.store.LogObject;
import io.gokafka.broker.feature.backups.store.Manifest;
import io.gokafka.broker.feature.backups.store.NeededObjects;
import io.gokafka.broker.feature.backups.store.UploadCheckpoint;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The cost of a backup follows the new records. {@code -Dhistory.partitions=N} scales the histories, which are those of 1,000 partitions. */
@Tag("ci")
@Tag("repeated")
final class LongHistoryTest {
    private static final int PARTITIONS = Integer.getInteger("history.partitions", 1_000);
    private static final long DEFAULT_HEAP = 512 << 20;
    private static final int FULL_OBJECT = 8_000_000;

    private final FileChannel file;

    LongHistoryTest(@TempDir Path folder) throws IOException {
        file = FileChannel.open(
                folder.resolve("objects"),
                StandardOpenOption.CREATE,
                StandardOpenOption.READ,
                StandardOpenOption.WRITE);
    }

    @AfterEach
    void close() throws IOException {
        file.close();
    }

    private static Archives archives(InventedHistory history) {
        return new Archives(_ -> history, "invented://store", Limits.ofHeap(DEFAULT_HEAP));
    }

    private record Made(Manifest.Topic topic, List<LogObject> lost) {}

    private static Made backUp(InventedHistory history) throws InterruptedException {
        Archives archives = archives(history);
        Archive archive = archives.own();
        PreviousBackup before = PreviousBackup.in(archive, 0);
        StoredLogs stored = new StoredLogs(archive, new UploadCheckpoint(before.id(), 0, before.logs()));
        if (before.isAuditDue()) {
            stored.forgetMissing();
        }
        Uploads uploads = new Uploads(archives, stored, new Uploads.Options(1, false, before.isAuditDue()));
        uploads.upload(Map.of(new BrokerId("one"), history.logs()), history);
        List<LogObject> lost = uploads.finish(history.logs(), () -> {});
        Manifest.Topic topic = new Manifest.Topic(
                "events",
                InventedHistory.TOPIC,
                1,
                Map.of(),
                history.logs().stream().map(uploads::logOf).toList());
        Backup summary = new Backup(BackupId.after(archive.ids(), 0).toString(), 0, 1, topic.bytes(), 0, 0);
        assertTrue(archive.write(new Manifest(summary, "cluster", 16, List.of(topic), Map.of(), Map.of(), Map.of())));
        return new Made(topic, lost);
    }

    private static void assertHasAll(InventedHistory history, Made made) throws InterruptedException {
        List<LogObject> found = new ArrayList<>();
        archives(history).own().tree().walk(made.topic().logs().getFirst().objects(), 0, found::add);
        assertEquals(
                LongStream.range(history.start, history.end)
                        .mapToObj(offset -> history.objectAt(0, offset))
                        .toList(),
                found);
    }

    @ParameterizedTest
    @CsvSource({
        "a year of hourly objects, 8760, 1000, true",
        "100 TB in tiered storage, 12500, 8000000, true",
        "100 TB on the disks, 12500, 8000000, false"
    })
    void theNextBackupCostsLittle(String name, int objects, int objectBytes, boolean isTiered)
            throws InterruptedException {
        InventedHistory history = new InventedHistory(file, PARTITIONS, objectBytes, isTiered);
        history.end = objects;
        assertEquals(List.of(), backUp(history).lost());

        history.end = objects + 1L;
        Stream.of(history.requests, history.movedBytes, history.uploads).forEach(count -> count.set(0));
        Made next = backUp(history);
        String cost =
                "%s, %d partitions: the next backup takes %s requests and %s bytes beside its records, in a heap of %d MiB"
                        .formatted(
                                name,
                                PARTITIONS,
                                history.requests,
                                history.movedBytes,
                                Runtime.getRuntime().maxMemory() >> 20);
        System.out.println(cost);
        assertTrue(history.requests.get() < 10 && history.movedBytes.get() < 12_000L * PARTITIONS, cost);
        assertEquals(isTiered ? 0 : PARTITIONS, history.uploads.get());
        assertEquals(PARTITIONS * history.end * objectBytes, next.topic().bytes());
        assertHasAll(history, next);
        assertTrue(mayHave(neededIn(history), history.objectAt(0, objects / 2)));
    }

    private static NeededObjects neededIn(InventedHistory history) throws InterruptedException {
        Archive archive = archives(history).own();
        NeededObjects needed = new NeededObjects(archive);
        needed.add(List.of(archive.ids().getLast()));
        return needed;
    }

    private static boolean mayHave(NeededObjects needed, LogObject object) throws InterruptedException {
        return object.tiered().isPresent()
                ? needed.mayHaveTiered(object.key())
                : needed.ofBackups().test(object.id());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void underRetentionEachBackupNeedsExactlyItsRecords(boolean isTiered) throws InterruptedException {
        InventedHistory history = new InventedHistory(file, 1, FULL_OBJECT, isTiered);
        Random random = new Random(1);
        for (int round = 1; round <= 40; round++) {
            history.start = 60L * round + random.nextInt(60);
            history.end = 2_200 + 70L * round + random.nextInt(70);
            Made made = backUp(history);
            assertHasAll(history, made);
            assertTrue(made.topic().logs().getFirst().objects().size() < 130);

            NeededObjects needed = neededIn(history);
            assertFalse(mayHave(needed, history.objectAt(0, history.start - 1)));
            assertTrue(mayHave(needed, history.objectAt(0, random.nextLong(history.start, history.end))));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLostObjectBelowListsIsNamedOrUploadedAgain(boolean isTiered) throws InterruptedException {
        InventedHistory history = new InventedHistory(file, 1, FULL_OBJECT, isTiered);
        history.end = 3_000;
        var _ = backUp(history);
        history.lost.add(history.objectAt(0, 1_500).key());
        history.uploads.set(0);

        Made next = backUp(history);
        assertEquals(isTiered ? List.of(history.objectAt(0, 1_500)) : List.of(), next.lost());
        assertEquals(isTiered ? 0 : 1_500, history.uploads.get());
        assertHasAll(history, next);
    }
}
