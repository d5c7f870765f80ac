package io.gokafka.broker.feature.backups.create;

import io.gokafka.api.objects.ObjectStoreException;
import io.gokafka.broker.feature.backups.store.Archive;
import io.gokafka.broker.feature.backups.store.LogObject;
import io.gokafka.broker.feature.backups.store.Manifest;
import io.gokafka.broker.feature.backups.store.UploadCheckpoint;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.common.time.Deadline;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;

/** Tracks the stored entries of each log, and periodically checkpoints them to the store for the next metadata leader. Thread-safe. */
final class StoredLogs {
    private static final System.Logger LOG = System.getLogger(StoredLogs.class.getName());
    private static final Duration NOTE_PAUSE = Duration.ofSeconds(10);
    private static final long BYTES_BETWEEN_NOTES = 16_000_000;

    /** A checkpoint takes up to a few KB per log, so this keeps checkpoints near 1% of the uploaded bytes. */
    private static final long BYTES_BETWEEN_NOTES_FOR_A_LOG = 200_000;

    private final Archive archive;
    private final String after;
    private final long fullTicket;
    private final Map<PartitionKey, Manifest.Log> logs;
    private final AtomicLong uploadedBytes = new AtomicLong();
    private final ReentrantLock noting = new ReentrantLock();
    private long notedBytes;
    private Deadline nextNote = Deadline.in(Duration.ZERO);

    StoredLogs(Archive archive, UploadCheckpoint earlier) {
        this.archive = archive;
        this.after = earlier.after();
        this.fullTicket = earlier.fullTicket();
        this.logs = new ConcurrentHashMap<>(earlier.logs());
    }

    Manifest.Log of(PartitionKey key) {
        return logs.getOrDefault(key, Manifest.Log.EMPTY);
    }

    void setOwn(PartitionKey key, List<LogObject> own) {
        logs.put(key, new Manifest.Log(0, 0, of(key).tiered(), own));
    }

    void setTiered(PartitionKey key, List<LogObject> tiered) {
        logs.put(key, new Manifest.Log(0, 0, tiered, of(key).own()));
    }

    UploadCheckpoint now() {
        return new UploadCheckpoint(after, fullTicket, new HashMap<>(logs));
    }

    long uploadedBytes() {
        return uploadedBytes.get();
    }

    /** Forgets each log's own objects, starting at the first one that is missing from the store. */
    void forgetMissing() throws InterruptedException {
        for (LogObject lost : archive.tree().missing(logs.values().stream().flatMap(log -> log.own().stream()))) {
            forgetFrom(lost);
        }
    }

    /** Forgets each log's own objects, starting at the first one that the {@link Scrubber} found damaged. */
    void forgetDamaged() throws InterruptedException {
        for (LogObject damaged : archive.damaged()) {
            if (archive.tree()
                    .within(of(damaged.partition()).own(), damaged.from(), damaged.end())
                    .contains(damaged)) {
                forgetFrom(damaged);
            }
        }
    }

    private void forgetFrom(LogObject lost) throws InterruptedException {
        setOwn(
                lost.partition(),
                archive.tree().within(of(lost.partition()).own(), 0, lost.from()).stream()
                        .filter(each -> each.end() <= lost.from())
                        .toList());
    }

    /** Counts an upload, and writes a checkpoint if one is due. */
    void uploaded(long bytes) throws InterruptedException {
        long all = uploadedBytes.addAndGet(bytes);
        if (!noting.tryLock()) {
            return;
        }
        try {
            if (all - notedBytes >= BYTES_BETWEEN_NOTES + BYTES_BETWEEN_NOTES_FOR_A_LOG * logs.size()
                    && nextNote.passed()) {
                notedBytes = all;
                nextNote = Deadline.in(NOTE_PAUSE);
                archive.note(now());
            }
        } catch (ObjectStoreException e) {
            LOG.log(Level.INFO, "Continuing the backup without a record of its uploads: {0}", e.getMessage());
        } finally {
            noting.unlock();
        }
    }
}
