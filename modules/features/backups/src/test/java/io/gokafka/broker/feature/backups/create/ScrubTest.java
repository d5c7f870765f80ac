package io.gokafka.broker.feature.backups.create;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.broker.feature.backups.store.Archive;
import io.gokafka.broker.feature.backups.store.Archives;
import io.gokafka.broker.feature.backups.store.Limits;
import io.gokafka.broker.feature.backups.store.LogContent;
import io.gokafka.broker.feature.backups.store.LogObject;
import io.gokafka.broker.feature.backups.store.Manifest;
import io.gokafka.broker.feature.backups.store.UploadCheckpoint;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ScrubTest {
    private static final int PARTITIONS = 3;
    private static final int OBJECTS = 100;

    private final FileChannel file;
    private final InventedHistory store;
    private final Archives archives;
    private final Archive archive;
    private final Map<PartitionKey, Manifest.Log> logs = new HashMap<>();

    ScrubTest(@TempDir Path folder) throws IOException, InterruptedException {
        file = FileChannel.open(
                folder.resolve("objects"),
                StandardOpenOption.CREATE,
                StandardOpenOption.READ,
                StandardOpenOption.WRITE);
        store = new InventedHistory(file, PARTITIONS, 0, false);
        archives = new Archives(_ -> store, "invented://store", Limits.ofHeap(512 << 20));
        archive = archives.own();
        for (int partition = 0; partition < PARTITIONS; partition++) {
            List<LogObject> objects = new ArrayList<>();
            for (int offset = 0; offset < OBJECTS; offset++) {
                objects.add(objectAt(partition, offset));
                archive.write(objects.getLast(), contentAt(partition, offset));
            }
            logs.put(
                    key(partition),
                    new Manifest.Log(0, OBJECTS, List.of(), archive.tree().fold(objects, 0, 1)));
        }
    }

    @AfterEach
    void close() throws IOException {
        file.close();
    }

    private static PartitionKey key(int partition) {
        return new PartitionKey(InventedHistory.TOPIC, partition);
    }

    private static ByteBuffer contentAt(int partition, long offset) {
        return new LogContent(key(partition), offset).content();
    }

    private static LogObject objectAt(int partition, long offset) {
        ByteBuffer content = contentAt(partition, offset);
        return new LogObject(
                key(partition),
                offset,
                offset + 1,
                1,
                offset,
                content.remaining(),
                LogContent.checksum(content),
                offset);
    }

    private LogObject corrupt(LogObject object) {
        store.put(object.key(), ByteBuffer.allocate(object.size()));
        return object;
    }

    private LogObject secondListOf(int partition) {
        return logs.getOrDefault(key(partition), Manifest.Log.EMPTY).own().get(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4})
    void oneRoundOfBoundedStepsFindsAllDamageFromAnyStart(int seed) throws InterruptedException {
        Set<LogObject> corrupted = Set.of(
                corrupt(objectAt(0, 0)), corrupt(objectAt(1, 40)), corrupt(objectAt(2, 99)), corrupt(secondListOf(2)));
        store.delete(objectAt(0, 70).key());
        ScrubCursor cursor = new ScrubCursor(archives, new SplittableRandom(seed));
        List<LogObject> found = new ArrayList<>();

        for (int step = 0; step <= PARTITIONS * OBJECTS / ScrubCursor.OBJECTS_PER_STEP; step++) {
            store.requests.set(0);
            cursor.step(logs, found);
            assertTrue(store.requests.get() <= ScrubCursor.OBJECTS_PER_STEP + 10, store.requests + " requests");
        }

        assertTrue(found.removeIf(objectAt(0, 70)::equals));
        assertEquals(corrupted, Set.copyOf(found));
    }

    @Test
    void theNextBackupKeepsOnlyWhatPrecedesTheDamage() throws InterruptedException {
        LogObject alreadyReplaced = new LogObject(key(0), 5, 6, 1, 999, 1, 0, 0);
        archive.noteDamaged(Set.of(alreadyReplaced, corrupt(objectAt(1, 40)), corrupt(secondListOf(2))));
        StoredLogs stored = new StoredLogs(archive, new UploadCheckpoint("", 0, logs));

        stored.forgetDamaged();

        assertEquals(OBJECTS, LogObject.countOf(stored.of(key(0)).own()));
        assertEquals(40, LogObject.countOf(stored.of(key(1)).own()));
        assertEquals(32, LogObject.countOf(stored.of(key(2)).own()));
    }

    @Test
    void thePaceFollowsTheSizeOfTheBackupWithinBounds() {
        assertEquals(Duration.ofDays(1), ScrubCursor.interval(logs));
        assertEquals(
                Duration.ofSeconds(Duration.ofDays(30).toSeconds() / 12_891),
                ScrubCursor.interval(fullObjects(12_500)));
        assertEquals(Duration.ofSeconds(8), ScrubCursor.interval(fullObjects(1_000_000)));
    }

    private static Map<PartitionKey, Manifest.Log> fullObjects(int count) {
        LogObject full = new LogObject(key(0), 0, 1, 1, 1, (int) ScrubCursor.BYTES_PER_STEP, 0, 0);
        return Map.of(key(0), new Manifest.Log(0, 1, List.of(), Collections.nCopies(count, full)));
    }
}
