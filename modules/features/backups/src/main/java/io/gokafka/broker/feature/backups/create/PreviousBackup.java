package io.gokafka.broker.feature.backups.create;

import io.gokafka.api.objects.ObjectStoreException;
import io.gokafka.broker.feature.backups.store.Archive;
import io.gokafka.broker.feature.backups.store.BackupId;
import io.gokafka.broker.feature.backups.store.LogObject;
import io.gokafka.broker.feature.backups.store.Manifest;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * What a new backup inherits from the newest one. Only that backup, and those that its omissions refer to, are safe from an earlier
 * leader's cleanup.
 *
 * @param id empty if the store has no backups
 * @param lastBackups the newest backup that contains each topic; the empty name maps to the newest backup with all state
 * @param isAuditDue whether the new backup checks its objects against a listing of the store
 */
record PreviousBackup(
        String id, Map<PartitionKey, Manifest.Log> logs, Map<String, String> lastBackups, boolean isAuditDue) {
    private static final System.Logger LOG = System.getLogger(PreviousBackup.class.getName());

    /** On average a backup checks at most this many objects, so its cost does not grow with the history. */
    private static final long CHECKED_BY_A_BACKUP = 20_000;

    private static final long MAX_AUDIT_INTERVAL = Duration.ofDays(7).toMillis();

    static PreviousBackup in(Archive archive, long now) throws InterruptedException {
        List<BackupId> ids = archive.ids();
        String id = ids.isEmpty() ? "" : ids.getLast().toString();
        Map<PartitionKey, Manifest.Log> logs = new HashMap<>();
        Map<String, String> lastBackups = new HashMap<>();
        Manifest newest = ids.isEmpty() ? null : read(archive, ids.getLast()).orElse(null);
        if (newest == null) {
            return new PreviousBackup(id, logs, lastBackups, true);
        }
        lastBackups.put("", id);
        newest.omissions().forEach(omission -> lastBackups.put(omission.topic(), omission.lastBackup()));
        newest.topics().forEach(topic -> lastBackups.put(topic.name(), id));
        for (BackupId each : ids.subList(0, ids.size() - 1)) {
            if (lastBackups.containsValue(each.toString())) {
                read(archive, each).ifPresent(manifest -> addLogs(manifest, lastBackups, logs));
            }
        }
        addLogs(newest, lastBackups, logs);
        return new PreviousBackup(
                id, logs, lastBackups, isAuditDue(newest, ids.getLast().number(), now));
    }

    private static boolean isAuditDue(Manifest newest, long number, long now) {
        long objects = newest.objects().mapToLong(LogObject::count).sum();
        return newest.summary().isPartial()
                || number % (1 + objects / CHECKED_BY_A_BACKUP) == 0
                || newest.summary().time() / MAX_AUDIT_INTERVAL != now / MAX_AUDIT_INTERVAL;
    }

    private static void addLogs(
            Manifest manifest, Map<String, String> lastBackups, Map<PartitionKey, Manifest.Log> logs) {
        for (Manifest.Topic topic : manifest.topics()) {
            if (manifest.summary().id().equals(lastBackups.get(topic.name()))) {
                IntStream.range(0, topic.logs().size())
                        .forEach(number -> logs.put(
                                new PartitionKey(topic.id(), number),
                                topic.logs().get(number)));
            }
        }
    }

    private static Optional<Manifest> read(Archive archive, BackupId id) throws InterruptedException {
        try {
            return Optional.of(archive.manifest(id));
        } catch (ObjectStoreException e) {
            if (e.mayPass()) {
                throw e;
            }
            LOG.log(Level.WARNING, "Cannot reuse backup {0}, uploading its records again: {1}", id, e.getMessage());
            return Optional.empty();
        }
    }

    /** The omission of a whole topic, or of state if the name is empty. */
    Manifest.Omission omission(String topic, String text) {
        return new Manifest.Omission(topic, text, lastBackups.getOrDefault(topic, ""));
    }
}
