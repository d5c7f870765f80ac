package io.gokafka.broker.feature.backups.create;

import io.gokafka.api.record.RecordBatches;
import io.gokafka.broker.feature.backups.store.Archive;
import io.gokafka.broker.feature.backups.store.Archives;
import io.gokafka.broker.feature.backups.store.LogContent;
import io.gokafka.broker.feature.backups.store.LogObject;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.common.request.PinLogs;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Builds a backup's entries for tiered records. An incremental backup references the tiered objects, and a full backup copies them.
 *
 * <p>Threading: thread-safe, with one thread per log; blocks.
 */
final class TieredPart {
    static final int MAX_DAMAGED = 1_000;

    private final Archives archives;
    private final Archive archive;
    private final StoredLogs stored;
    private final Uploads.Options options;

    private final Set<LogObject> unreadable = ConcurrentHashMap.newKeySet();

    TieredPart(Archives archives, Archive archive, StoredLogs stored, Uploads.Options options) {
        this.archives = archives;
        this.archive = archive;
        this.stored = stored;
        this.options = options;
    }

    /** The listed objects that a full backup or the {@link Scrubber} could not read, and that are still unreadable. */
    List<LogObject> damaged(Map<PartitionKey, PinLogs.Noted> logs) throws InterruptedException {
        Set<LogObject> known = archive.damaged();
        Set<LogObject> kept = new LinkedHashSet<>();
        List<LogObject> listed = new ArrayList<>();
        for (LogObject object :
                Stream.concat(known.stream(), unreadable.stream()).distinct().toList()) {
            PinLogs.Noted log = logs.get(object.partition());
            if (log == null || object.end() <= log.start() || isReadable(object)) {
                continue;
            }
            List<LogObject> entries =
                    archive.tree().within(stored.of(object.partition()).tiered(), object.from(), object.end());
            if (entries.contains(object)) {
                listed.add(object);
            }
            // With no entries, this backup read those offsets from disk, but the next one will reference the tiered
            // object again.
            if (entries.contains(object)
                    || (entries.isEmpty() && object.tiered().isPresent())) {
                kept.add(object);
            }
        }
        if (!kept.equals(known)) {
            archive.noteDamaged(kept);
        }
        return listed;
    }

    private boolean isReadable(LogObject object) throws InterruptedException {
        return archives.transfer(
                object.size(),
                () -> (object.isList() ? archive.findEntries(object) : archive.findBatches(object)).isPresent());
    }

    /** Builds a log's tiered entries, reusing each earlier list whose entries have not changed. */
    List<LogObject> reuse(PartitionKey key, List<LogObject> listed) {
        Map<Long, LogObject> earlier = new HashMap<>();
        stored.of(key).tiered().stream()
                .filter(each -> each.tiered().isEmpty())
                .forEach(each -> earlier.put(each.from(), each));
        List<LogObject> entries = new ArrayList<>();
        for (int next = 0; next < listed.size(); ) {
            LogObject known = earlier.getOrDefault(listed.get(next).from(), listed.get(next));
            List<LogObject> range = listed.subList(next, listed.size()).stream()
                    .takeWhile(each -> each.end() <= known.end())
                    .toList();
            boolean isSame =
                    !range.isEmpty() && range.stream().mapToLong(this::digestOf).sum() == known.digest();
            entries.add(isSame ? known : listed.get(next));
            next += isSame ? range.size() : 1;
        }
        return entries;
    }

    /** A copy's digest differs from the original's, so the backup after a full one references the originals again. */
    private long digestOf(LogObject tiered) {
        return options.isFull() ? ~tiered.digest() : tiered.digest();
    }

    /** Replaces a log's tiered objects with copies. This needs no pin, because tiered objects are not deleted during a backup. */
    void copy(PartitionKey key, Runnable beforeEach) throws InterruptedException {
        List<LogObject> entries = new ArrayList<>(stored.of(key).tiered());
        for (int i = 0; i < entries.size(); i++) {
            if (entries.get(i).tiered().isPresent()) {
                beforeEach.run();
                entries.set(i, copyOf(entries.get(i)));
                stored.setTiered(key, List.copyOf(entries));
            }
        }
    }

    private LogObject copyOf(LogObject tiered) throws InterruptedException {
        Optional<LogObject> copy =
                tiered.isList() ? copyIndex(tiered) : archives.transfer(2L * tiered.size(), () -> copyBatches(tiered));
        if (copy.isEmpty() && unreadable.size() < MAX_DAMAGED) {
            unreadable.add(tiered);
        }
        return copy.orElse(tiered);
    }

    private Optional<LogObject> copyIndex(LogObject index) throws InterruptedException {
        Optional<List<LogObject>> objects = archive.findEntries(index);
        if (objects.isEmpty()) {
            return Optional.empty();
        }
        List<LogObject> copies = new ArrayList<>();
        for (LogObject object : objects.get()) {
            copies.add(copyOf(object));
        }
        // A later attempt must not mistake a list with an unreadable object for a complete copy.
        boolean isWhole = copies.stream().allMatch(each -> each.tiered().isEmpty());
        return Optional.of(archive.tree().write(copies, isWhole ? digestOf(index) : 0, options.term()));
    }

    private Optional<LogObject> copyBatches(LogObject object) throws InterruptedException {
        Optional<RecordBatches> batches = archive.findBatches(object);
        if (batches.isEmpty()) {
            return Optional.empty();
        }
        LogContent content = new LogContent(object.partition(), object.from());
        batches.get().forEach(content::add);
        ByteBuffer bytes = content.content();
        LogObject copy = new LogObject(
                object.partition(),
                object.from(),
                object.end(),
                options.term(),
                LogObject.newId(),
                bytes.remaining(),
                LogContent.checksum(bytes),
                digestOf(object));
        archive.write(copy, bytes);
        stored.uploaded(copy.size());
        return Optional.of(copy);
    }
}
