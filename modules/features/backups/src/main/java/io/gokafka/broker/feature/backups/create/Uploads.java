package io.gokafka.broker.feature.backups.create;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.TieredObject;
import io.gokafka.broker.feature.backups.store.Archives;
import io.gokafka.broker.feature.backups.store.Limits;
import io.gokafka.broker.feature.backups.store.LogObject;
import io.gokafka.broker.feature.backups.store.Manifest;
import io.gokafka.broker.feature.backups.store.ObjectTree;
import io.gokafka.broker.feature.backups.store.Parallel;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.common.request.PinLogs;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Uploads each log up to a cut, and keeps its progress across the attempts of one backup.
 *
 * <p>Threading: one thread calls {@link #upload} and {@link #finish}; the counters are thread-safe.
 */
final class Uploads {
    /**
     * The options of one backup.
     *
     * @param term the metadata term
     * @param audits whether to check the backup's objects against a listing of the store
     */
    record Options(long term, boolean isFull, boolean audits) {}

    private final Limits limits;
    private final ObjectTree tree;
    private final StoredLogs stored;
    private final Options options;
    private final TieredPart tiered;

    /** For each log, the first offset of a lost tiered object whose records are still on the leader's disk. */
    private final Map<PartitionKey, Long> fromDisk = new ConcurrentHashMap<>();

    private final Map<BrokerId, LogObject> lastByBroker = new ConcurrentHashMap<>();
    private volatile long totalBytes;

    Uploads(Archives archives, StoredLogs stored, Options options) throws InterruptedException {
        this.limits = archives.limits();
        this.tree = archives.own().tree();
        this.stored = stored;
        this.options = options;
        this.tiered = new TieredPart(archives, archives.own(), stored, options);
    }

    Options options() {
        return options;
    }

    StoredLogs stored() {
        return stored;
    }

    /** An estimate. */
    long totalBytes() {
        return Math.max(totalBytes, stored.uploadedBytes());
    }

    /** The last object that each broker has uploaded. */
    Map<BrokerId, LogObject> lastByBroker() {
        return lastByBroker;
    }

    /** Uploads the parts of the pinned logs that are not in the store yet. */
    void upload(Map<BrokerId, List<PinLogs.Noted>> logs, LogLeaders leaders) throws InterruptedException {
        List<PinLogs.Noted> all =
                logs.values().stream().flatMap(List::stream).map(this::untiered).toList();
        Parallel.forEach(all, Limits.SMALL_CALLS, this::keepReusable);
        totalBytes = stored.uploadedBytes()
                + all.stream()
                        .mapToLong(log -> ObjectPlan.bytesLeft(ownOf(log), log))
                        .sum();
        AtomicBoolean hasFailed = new AtomicBoolean();
        Parallel.forEach(logs.entrySet(), logs.size(), broker -> {
            // Compacted logs go first, because the pin holds up their compaction.
            List<PinLogs.Noted> ordered = broker.getValue().stream()
                    .sorted(Comparator.comparing(log -> log.tombstonesBelow() == 0))
                    .toList();
            Parallel.forEach(ordered, limits.transfers(), log -> {
                try {
                    listTiered(leaders, broker.getKey(), log);
                    uploadOwn(leaders, broker.getKey(), untiered(log), hasFailed);
                } catch (RuntimeException e) {
                    hasFailed.set(true);
                    throw e;
                }
            });
        });
    }

    private void keepReusable(PinLogs.Noted log) throws InterruptedException {
        List<LogObject> live = tree.within(ownOf(log), log.start(), Long.MAX_VALUE);
        boolean hasLostList = live.stream().anyMatch(each -> each.isList() && each.from() < log.start());
        stored.setOwn(keyOf(log), hasLostList ? List.of() : ObjectPlan.kept(live, log));
    }

    /** The part of a log that the backup reads from disk. */
    private PinLogs.Noted untiered(PinLogs.Noted log) {
        long lost = fromDisk.getOrDefault(keyOf(log), -1L);
        long tieredEnd = lost >= log.localStart() ? Math.min(lost, log.tieredEnd()) : log.tieredEnd();
        long start = Math.max(log.start(), tieredEnd);
        return new PinLogs.Noted(
                log.topicId(),
                log.partition(),
                start,
                log.end(),
                log.tombstonesBelow(),
                log.bytes(),
                log.continues(),
                0,
                start);
    }

    private void listTiered(LogLeaders leaders, BrokerId broker, PinLogs.Noted log) throws InterruptedException {
        PartitionKey key = keyOf(log);
        long end = untiered(log).start();
        List<LogObject> listed = new ArrayList<>();
        for (long from = log.start(); from < end; from = listed.getLast().end()) {
            for (TieredObject object : leaders.tiered(broker, key, from)) {
                listed.add(LogObject.of(key, object));
            }
        }
        List<LogObject> entries = tiered.reuse(key, tree.within(listed, log.start(), end));
        stored.setTiered(key, options.isFull() ? entries : folded(entries, log));
    }

    private void uploadOwn(LogLeaders leaders, BrokerId broker, PinLogs.Noted log, AtomicBoolean hasFailed)
            throws InterruptedException {
        stored.setOwn(keyOf(log), folded(ownOf(log), log)); // manifest formats 1 and 2 have no lists
        while (ObjectPlan.next(ownOf(log), log) < log.end() && !hasFailed.get()) {
            LogObject object = leaders.upload(broker, keyOf(log), ObjectPlan.next(ownOf(log), log));
            lastByBroker.put(broker, object);
            List<LogObject> own = new ArrayList<>(ownOf(log));
            own.add(object);
            stored.setOwn(keyOf(log), folded(own, log));
            stored.uploaded(object.size());
        }
    }

    private List<LogObject> folded(List<LogObject> entries, PinLogs.Noted log) throws InterruptedException {
        return tree.fold(entries, log.start(), options.term());
    }

    /**
     * Does the work that needs no pins, and returns the tiered objects whose records are lost. Throws a retriable {@link RequestException}
     * if another attempt can replace a lost object.
     */
    List<LogObject> finish(List<PinLogs.Noted> logs, Runnable requireLead) throws InterruptedException {
        if (options.isFull()) {
            totalBytes = stored.uploadedBytes()
                    + tieredOf(logs)
                            .filter(each -> each.tiered().isPresent())
                            .mapToLong(LogObject::bytes)
                            .sum();
            Parallel.forEach(logs, limits.transfers(), log -> {
                tiered.copy(keyOf(log), requireLead);
                stored.setTiered(keyOf(log), folded(stored.of(keyOf(log)).tiered(), log));
            });
        }
        Map<PartitionKey, PinLogs.Noted> byKey = logs.stream().collect(Collectors.toMap(Uploads::keyOf, log -> log));
        List<LogObject> lost = new ArrayList<>(tiered.damaged(byKey));
        if (options.audits()) {
            lost.addAll(tree.missing(tieredOf(logs)));
        }

        boolean canReplace = false;
        for (LogObject object : lost) {
            canReplace |= planToReplace(object, Objects.requireNonNull(byKey.get(object.partition())));
        }
        if (canReplace) {
            throw new RequestException(
                    ErrorCode.UNAVAILABLE, "objects are missing from the store, so the backup will upload them again");
        }
        return lost;
    }

    private Stream<LogObject> tieredOf(List<PinLogs.Noted> logs) {
        return logs.stream().flatMap(log -> stored.of(keyOf(log)).tiered().stream());
    }

    private boolean planToReplace(LogObject lost, PinLogs.Noted log) {
        if (lost.tiered().isEmpty()) {
            stored.setTiered(keyOf(log), List.of());
            return true;
        }
        long from = Math.max(lost.from(), log.start());
        boolean isOnDisk = from >= log.localStart();
        if (isOnDisk) {
            fromDisk.put(keyOf(log), Math.min(from, untiered(log).start()));
        }
        return isOnDisk;
    }

    /** The log's entry in the manifest. */
    Manifest.Log logOf(PinLogs.Noted log) {
        return new Manifest.Log(log.start(), log.end(), stored.of(keyOf(log)).tiered(), ownOf(log));
    }

    private List<LogObject> ownOf(PinLogs.Noted log) {
        return stored.of(keyOf(log)).own();
    }

    static PartitionKey keyOf(PinLogs.Noted log) {
        return new PartitionKey(log.topicId(), log.partition());
    }
}
