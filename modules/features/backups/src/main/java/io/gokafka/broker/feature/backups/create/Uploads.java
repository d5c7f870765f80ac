package io.gokafka.broker.feature.backups.create;

import io.gokafka.api.BrokerId;
import io.gokafka.api.objects.ObjectStoreException;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.ListTieredObjects;
import io.gokafka.api.request.PinLogs;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Response;
import io.gokafka.api.request.TieredObject;
import io.gokafka.api.request.UploadLog;
import io.gokafka.broker.feature.backups.store.LogObject;
import io.gokafka.broker.feature.backups.store.Parallel;
import io.gokafka.broker.feature.backups.store.StoreChecks;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The objects that the store has of each log, and the uploads that add to them. Outlasts failed attempts within one term of the metadata.
 *
 * <p>Threading: one thread calls {@link #complete}; the counts are for any thread.
 */
final class Uploads {
    private final BackupParts parts;
    private final long term;
    private final Map<PartitionKey, List<LogObject>> objects = new ConcurrentHashMap<>();

    /** Of the last attempt only: tiered storage may delete an object that no finished backup has. */
    private final Map<PartitionKey, List<LogObject>> tiered = new ConcurrentHashMap<>();

    private final Map<BrokerId, LogObject> lastByBroker = new ConcurrentHashMap<>();
    private final AtomicLong uploadedBytes = new AtomicLong();
    private final AtomicLong objectCount = new AtomicLong();
    private volatile long totalBytes;

    /** Goes on from the objects of an earlier backup, which are in the order of their offsets. */
    Uploads(BackupParts parts, long term, Stream<LogObject> earlier) {
        this.parts = parts;
        this.term = term;
        earlier.filter(object -> object.tiered().isEmpty())
                .forEach(object -> objects.computeIfAbsent(object.partition(), _ -> new ArrayList<>())
                        .add(object));
    }

    long term() {
        return term;
    }

    Map<PartitionKey, List<LogObject>> objects() {
        return objects;
    }

    long uploadedBytes() {
        return uploadedBytes.get();
    }

    /** An estimate. */
    long totalBytes() {
        return Math.max(totalBytes, uploadedBytes());
    }

    /** The last object that each broker has uploaded. */
    Map<BrokerId, LogObject> lastByBroker() {
        return lastByBroker;
    }

    /** Forgets each log's objects from the first object that the store lacks. */
    void keepOnly(Predicate<LogObject> isPresent) {
        objects.replaceAll((_, all) -> all.stream().takeWhile(isPresent).toList());
        lastByBroker.clear();
    }

    /** Uploads what the store lacks of a cut. */
    void complete(Cut cut, UUID attempt) throws InterruptedException {
        List<PinLogs.Noted> logs = cut.logs().values().stream()
                .flatMap(List::stream)
                .map(Uploads::untiered)
                .toList();
        tiered.clear();
        objects.keySet().retainAll(logs.stream().map(Uploads::keyOf).collect(Collectors.toSet()));
        logs.forEach(log -> objects.put(keyOf(log), new ArrayList<>(ObjectPlan.kept(objectsOf(log), log))));
        objectCount.set(objects.values().stream().mapToLong(List::size).sum());
        totalBytes = uploadedBytes()
                + logs.stream()
                        .mapToLong(log -> ObjectPlan.bytesLeft(objectsOf(log), log))
                        .sum();

        AtomicBoolean hasFailed = new AtomicBoolean();
        Parallel.forEach(cut.logs().entrySet(), cut.logs().size(), broker -> {
            // Compacted logs come first, because their compaction waits.
            List<PinLogs.Noted> ordered = broker.getValue().stream()
                    .sorted(Comparator.comparing(log -> log.tombstonesBelow() == 0))
                    .toList();
            Parallel.forEach(ordered, parts.archives().limits().transfers(), log -> {
                try {
                    listTiered(broker.getKey(), attempt, log);
                    upload(broker.getKey(), attempt, untiered(log), hasFailed);
                } catch (RuntimeException e) {
                    hasFailed.set(true);
                    throw e;
                }
            });
        });
    }

    /** The part of a log that tiered storage lacks. */
    private static PinLogs.Noted untiered(PinLogs.Noted log) {
        return new PinLogs.Noted(
                log.topicId(),
                log.partition(),
                Math.max(log.start(), log.tieredEnd()),
                log.end(),
                log.tombstonesBelow(),
                log.bytes(),
                log.continues(),
                0);
    }

    private void listTiered(BrokerId broker, UUID attempt, PinLogs.Noted log) throws InterruptedException {
        List<LogObject> all = new ArrayList<>();
        for (long from = log.start();
                from < log.tieredEnd();
                from = all.getLast().end()) {
            for (TieredObject object : ask(broker, new ListTieredObjects(attempt, log.topicId(), log.partition(), from))
                    .objects()) {
                checkMayGoOn();
                all.add(LogObject.of(keyOf(log), object));
            }
        }
        tiered.put(keyOf(log), all);
    }

    private void upload(BrokerId broker, UUID attempt, PinLogs.Noted log, AtomicBoolean hasFailed)
            throws InterruptedException {
        List<LogObject> own = objectsOf(log);
        for (long from = ObjectPlan.next(own, log);
                from < log.end() && !hasFailed.get();
                from = own.getLast().end()) {
            checkMayGoOn();
            UploadLog request = new UploadLog(attempt, log.topicId(), log.partition(), from, term);
            UploadLog.Result object = ask(broker, request);
            own.add(new LogObject(
                    keyOf(log),
                    from,
                    object.end(),
                    term,
                    object.id(),
                    object.size(),
                    object.checksum(),
                    object.fingerprint()));
            lastByBroker.put(broker, own.getLast());
            uploadedBytes.addAndGet(object.size());
        }
    }

    private <R extends Response> R ask(BrokerId broker, Request<R> request) throws InterruptedException {
        return parts.cluster().askWhileReachable(broker, request, StoreChecks.STORE_TIMEOUT);
    }

    private void checkMayGoOn() {
        if (!parts.leadsIn(term)) {
            throw new RequestException(ErrorCode.NOT_LEADER, "the metadata's leader has changed");
        }
        int max = parts.archives().limits().maxObjects();
        if (objectCount.incrementAndGet() > max) {
            throw ObjectStoreException.refused("the backup needs more than " + max
                    + " objects: raise GOKAFKA_MEMORY on the brokers, or shorten the retention of topics");
        }
    }

    /** The tiered objects of all logs. */
    Stream<LogObject> tiered() {
        return tiered.values().stream().flatMap(List::stream);
    }

    /** The objects of a log: those of tiered storage, and then the backup's own. */
    List<LogObject> allOf(PinLogs.Noted log) {
        return Stream.concat(tiered.getOrDefault(keyOf(log), List.of()).stream(), objectsOf(log).stream())
                .toList();
    }

    private List<LogObject> objectsOf(PinLogs.Noted log) {
        return objects.getOrDefault(keyOf(log), List.of());
    }

    static PartitionKey keyOf(PinLogs.Noted log) {
        return new PartitionKey(log.topicId(), log.partition());
    }
}
