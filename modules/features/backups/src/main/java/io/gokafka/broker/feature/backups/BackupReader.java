package io.gokafka.broker.feature.backups;

import io.gokafka.api.objects.ObjectStoreException;
import io.gokafka.api.record.InvalidBatchException;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.request.Backup;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.ListBackups;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.VerifyBackup;
import io.gokafka.broker.feature.backups.store.Archive;
import io.gokafka.broker.feature.backups.store.Archives;
import io.gokafka.broker.feature.backups.store.BackupId;
import io.gokafka.broker.feature.backups.store.Limits;
import io.gokafka.broker.feature.backups.store.LogObject;
import io.gokafka.broker.feature.backups.store.Manifest;
import io.gokafka.broker.feature.backups.store.Parallel;
import io.gokafka.broker.partition.write.CopiedBatch;
import io.gokafka.broker.request.ClusterCaller;
import io.gokafka.broker.text.Printable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;

/** Lists and verifies the backups in a store. Serves one request, and blocks. */
record BackupReader(Archives archives, Archive archive) {

    ListBackups.Result list() throws InterruptedException {
        Map<BackupId, Backup> backups = new ConcurrentSkipListMap<>();
        List<String> problems = readAll(archive.ids(), Limits.SMALL_CALLS, id -> backups.put(id, archive.summary(id)));
        return new ListBackups.Result(List.copyOf(backups.values()), problems);
    }

    /** The first request rereads the manifest from the store, bypassing this broker's cache. */
    VerifyBackup.Result verify(VerifyBackup request) throws InterruptedException {
        Manifest manifest = request.from() == 0 ? archive.load(request.backup()) : archive.remembered(request.backup());
        List<LogObject> all = manifest.objects().toList();
        int count = Math.toIntExact(LogObject.countOf(all));
        if (request.from() < 0 || request.from() > count) {
            throw new RequestException(
                    ErrorCode.INVALID_REQUEST,
                    "'from' must be between 0 and the backup's object count (" + count + "), not " + request.from());
        }
        VerifiedRange range = new VerifiedRange(archive, request.from());
        range.add(all);
        List<String> problems = new ArrayList<>();
        if (request.from() == 0) {
            manifest.omissions().forEach(omission -> problems.add("the backup is partial: " + omission.text()));
        }
        problems.addAll(readAll(range.objects(), archives.limits().transfers(), object -> verifyIn(manifest, object)));
        return new VerifyBackup.Result(manifest.summary(), range.next(), count, range.bytesBeforeNext(), problems);
    }

    private void verifyIn(Manifest manifest, LogObject object) throws InterruptedException {
        try {
            var _ = archives.transfer(object.size(), () -> verify(object));
        } catch (ObjectStoreException e) {
            String topic = manifest.topics().stream()
                    .filter(each -> each.id().equals(object.partition().topic()))
                    .findAny()
                    .orElseThrow()
                    .name();
            throw e.mayPass()
                    ? e
                    : ObjectStoreException.refused(
                            "partition " + topic + "-" + object.partition().partition() + ", offsets " + object.from()
                                    + " to " + (object.end() - 1) + ": " + e.getMessage());
        }
    }

    /** Checks what a restore would check. */
    private boolean verify(LogObject object) throws InterruptedException {
        if (object.isList()) {
            throw archive.unreadable(object.key(), "missing or damaged");
        }
        try {
            for (RecordBatch batch : archive.batches(object)) {
                var _ = CopiedBatch.check(batch);
            }
            return true;
        } catch (InvalidBatchException e) {
            throw archive.unreadable(object.key(), "damaged (" + e.getMessage() + ")");
        }
    }

    /**
     * Reads the objects and describes each one that the store rejects. An unresponsive store fails the whole call, since that says nothing
     * about an object.
     */
    private static <T> List<String> readAll(List<T> items, int atOnce, ClusterCaller.Action<T> read)
            throws InterruptedException {
        Set<String> problems = new ConcurrentSkipListSet<>();
        Parallel.forEach(items, atOnce, item -> {
            try {
                read.run(item);
            } catch (ObjectStoreException e) {
                if (e.mayPass()) {
                    throw e;
                }
                problems.add(Printable.message(String.valueOf(e.getMessage())));
            }
        });
        return List.copyOf(problems);
    }
}
