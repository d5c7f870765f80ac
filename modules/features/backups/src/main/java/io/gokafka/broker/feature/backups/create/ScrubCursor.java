package io.gokafka.broker.feature.backups.create;

import io.gokafka.broker.feature.backups.store.Archive;
import io.gokafka.broker.feature.backups.store.Archives;
import io.gokafka.broker.feature.backups.store.LogObject;
import io.gokafka.broker.feature.backups.store.Manifest;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Cycles through a backup's objects, a few per step, and verifies their checksums. Its position is a partition and an offset, so it carries
 * over to the next backup. It starts at a random position, so that restarts do not keep it from reaching every object. Not thread-safe;
 * blocks.
 */
final class ScrubCursor {
    static final int OBJECTS_PER_STEP = 32;

    /** The object that crosses this limit is still read. */
    static final long BYTES_PER_STEP = 8_000_000;

    private static final Duration ROUND = Duration.ofDays(30);

    /** Limits reads to about 1 MB/s, however large the backup is. */
    private static final Duration MIN_INTERVAL = Duration.ofSeconds(8);

    private static final Duration MAX_INTERVAL = Duration.ofDays(1);

    private static final Comparator<PartitionKey> ORDER =
            Comparator.comparing(PartitionKey::topic).thenComparingInt(PartitionKey::partition);

    private final Archives archives;
    private final RandomGenerator random;
    private @Nullable PartitionKey partition;
    private long offset;
    private long objectsLeft;
    private long bytesLeft;

    ScrubCursor(Archives archives, RandomGenerator random) {
        this.archives = archives;
        this.random = random;
    }

    /** The time between steps that gets through these logs in 30 days, if the rate limit allows it. */
    static Duration interval(Map<PartitionKey, Manifest.Log> logs) {
        List<LogObject> entries = entriesOf(logs);
        long steps = 1 + LogObject.bytesOf(entries) / BYTES_PER_STEP + LogObject.countOf(entries) / OBJECTS_PER_STEP;
        return Duration.ofSeconds(
                Math.clamp(ROUND.toSeconds() / steps, MIN_INTERVAL.toSeconds(), MAX_INTERVAL.toSeconds()));
    }

    private static List<LogObject> entriesOf(Map<PartitionKey, Manifest.Log> logs) {
        return logs.values().stream().flatMap(log -> log.objects().stream()).toList();
    }

    /** Reads the next objects, and adds those that are missing or damaged to {@code damaged}, even if the store then fails. */
    void step(Map<PartitionKey, Manifest.Log> logs, List<LogObject> damaged) throws InterruptedException {
        objectsLeft = Math.min(OBJECTS_PER_STEP, LogObject.countOf(entriesOf(logs)));
        bytesLeft = BYTES_PER_STEP;
        if (objectsLeft == 0) {
            return;
        }
        NavigableMap<PartitionKey, Manifest.Log> sorted = new TreeMap<>(ORDER);
        sorted.putAll(logs);
        PartitionKey at = partition == null ? randomStart(sorted) : partition;
        for (int visited = 0; visited <= sorted.size(); visited++) {
            partition = at;
            if (!read(sorted.getOrDefault(at, Manifest.Log.EMPTY).objects(), damaged)) {
                return;
            }
            at = Objects.requireNonNullElseGet(sorted.higherKey(at), sorted::firstKey);
            partition = at;
            offset = 0;
        }
    }

    private PartitionKey randomStart(NavigableMap<PartitionKey, Manifest.Log> logs) {
        var chosen = new ArrayList<>(logs.entrySet()).get(random.nextInt(logs.size()));
        offset = random.nextLong(chosen.getValue().start(), chosen.getValue().end() + 1);
        return chosen.getKey();
    }

    /** False if the step ends within these entries. */
    private boolean read(List<LogObject> entries, List<LogObject> damaged) throws InterruptedException {
        Archive archive = archives.own();
        for (LogObject entry : entries) {
            if (entry.end() <= offset) {
                continue;
            }
            if (objectsLeft <= 0 || bytesLeft <= 0) {
                return false;
            }
            long from = offset;
            offset = entry.end(); // an object that the store rejects must not hold up the others
            Optional<List<LogObject>> below = entry.isList() ? archive.findEntries(entry) : Optional.empty();
            if (below.isPresent()) {
                offset = from;
                if (!read(below.get(), damaged)) {
                    return false;
                }
                continue;
            }
            objectsLeft--;
            bytesLeft -= entry.size();
            if (entry.isList()
                    || archives.transfer(
                            entry.size(), () -> archive.findBatches(entry).isEmpty())) {
                damaged.add(entry);
            }
        }
        return true;
    }
}
