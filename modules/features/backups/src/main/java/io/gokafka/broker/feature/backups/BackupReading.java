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
import io.gokafka.broker.feature.backups.store.Parallel;
import io.gokafka.broker.feature.backups.store.Point;
import io.gokafka.broker.partition.CopiedBatch;
import io.gokafka.broker.request.ClusterCaller;
import io.gokafka.broker.text.Printable;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;

/** Lists and verifies the backups of a store. For one request; blocks. */
record BackupReading(Archives archives, Archive archive) {
    /** One request reads about so many bytes, or so many objects. */
    private static final long BYTES_AT_ONCE = 128 << 20;

    private static final int OBJECTS_AT_ONCE = 200;

    ListBackups.Result list() throws InterruptedException {
        Map<BackupId, Backup> backups = new ConcurrentSkipListMap<>();
        List<String> problems = lacks(archive.ids(), Limits.SMALL_CALLS, id -> backups.put(id, archive.summary(id)));
        return new ListBackups.Result(List.copyOf(backups.values()), problems);
    }

    /** The first request reads the point from the store, whatever this broker remembers. */
    VerifyBackup.Result verify(VerifyBackup request) throws InterruptedException {
        Point point = request.from() == 0 ? archive.load(request.backup()) : archive.remembered(request.backup());
        List<LogObject> all = point.objects().toList();
        if (request.from() < 0 || request.from() > all.size()) {
            throw new RequestException(
                    ErrorCode.INVALID_REQUEST,
                    "the backup has " + all.size() + " objects, so 'from' cannot be " + request.from());
        }
        int next = request.from();
        for (long bytes = 0;
                next < all.size() && next - request.from() < OBJECTS_AT_ONCE && bytes < BYTES_AT_ONCE;
                next++) {
            bytes += all.get(next).size();
        }
        List<String> problems = lacks(
                all.subList(request.from(), next),
                archives.limits().transfers(),
                object -> archives.transfer(object.size(), () -> verify(object)));
        return new VerifyBackup.Result(
                point.summary(), next, all.size(), LogObject.bytesOf(all.subList(0, next)), problems);
    }

    /** Checks what a restore would check. */
    private boolean verify(LogObject object) throws InterruptedException {
        try {
            for (RecordBatch batch : archive.batches(object)) {
                var _ = CopiedBatch.check(batch);
            }
            return true;
        } catch (InvalidBatchException e) {
            throw archive.lacks(object.key(), "damaged (" + e.getMessage() + ")");
        }
    }

    /** Reads some objects, and returns a sentence for each that is refused. A store that does not answer says nothing about an object. */
    private static <T> List<String> lacks(List<T> items, int atOnce, ClusterCaller.Action<T> read)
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
