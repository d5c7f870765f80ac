package io.gokafka.broker.feature.backups;

import io.gokafka.api.TopicNames;
import io.gokafka.api.config.ConfigException;
import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.config.Settings;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.feature.backups.create.BackupSchedule;
import io.gokafka.broker.feature.backups.store.Archives;
import io.gokafka.broker.text.Wildcards;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;

/**
 * The backup settings.
 *
 * @param restoreStores the other stores that a secured cluster may restore from
 * @param excludedTopics the topics to leave out of backups
 */
record BackupSettings(BackupSchedule schedule, List<String> restoreStores, Wildcards excludedTopics) {
    static final ConfigKey<String> STORE = new ConfigKey<>(
            "object-store",
            "",
            "s3://BUCKET/PREFIX or file:///DIRECTORY",
            "Object store for backups and tiered storage. All brokers must use the same store, and each cluster needs its own prefix.",
            text -> text.isEmpty() ? "" : Archives.normalized(text));
    static final ConfigKey<Duration> INTERVAL = ConfigKey.duration(
            "backup-interval",
            "0s",
            Duration.ZERO,
            Duration.ofDays(365),
            "Interval between automatic backups. 0s disables them; 'gokafka backups create' still works.");
    static final ConfigKey<Duration> RETENTION = ConfigKey.duration(
            "backup-retention",
            "14d",
            Duration.ofSeconds(1),
            Duration.ofDays(36_500),
            "How long to retain backups. The two most recent are never deleted.");
    static final ConfigKey<List<String>> RESTORE_STORES = new ConfigKey<>(
            "restore-stores",
            "",
            "comma-separated URLs",
            "Stores that a secured cluster may read with --from, in addition to object-store.",
            text -> Arrays.stream(text.split(","))
                    .filter(url -> !url.isBlank())
                    .map(Archives::normalized)
                    .toList());
    static final ConfigKey<List<String>> EXCLUDED = new ConfigKey<>(
            "backup-exclude-topics",
            "",
            "comma-separated names; * is a wildcard",
            "Topics to exclude from backups. Must be the same on all brokers.",
            text -> Arrays.stream(text.split(","))
                    .map(String::strip)
                    .filter(name -> !name.isEmpty())
                    .map(BackupSettings::pattern)
                    .toList());
    static final List<ConfigKey<?>> KEYS = List.of(STORE, INTERVAL, RETENTION, EXCLUDED, RESTORE_STORES);

    private static String pattern(String text) {
        if (TopicNames.problem(text.replace('*', 'x')).isPresent()) {
            throw new IllegalArgumentException("patterns may contain only A-Z a-z 0-9 . _ - and *");
        }
        return text;
    }

    static BackupSettings of(Settings settings) {
        BackupSchedule schedule =
                new BackupSchedule(settings.get(STORE), settings.get(INTERVAL), settings.get(RETENTION));
        if (schedule.interval().isPositive() && schedule.store().isEmpty()) {
            throw new ConfigException(
                    "backup-interval requires an object store: set object-store to " + STORE.allowed());
        }
        if (schedule.interval().isPositive() && schedule.interval().toSeconds() == 0) {
            throw new ConfigException("backup-interval must be at least one second: include a unit, such as 1h");
        }
        return new BackupSettings(schedule, settings.get(RESTORE_STORES), new Wildcards(settings.get(EXCLUDED)));
    }

    /** Validates and normalizes a store URL from a client; empty means the cluster's own store. Throws {@code INVALID_REQUEST}. */
    String allowed(String url, boolean isSecured) {
        String store;
        try {
            store = url.isEmpty() ? "" : Archives.normalized(url);
        } catch (IllegalArgumentException e) {
            throw new RequestException(ErrorCode.INVALID_REQUEST, String.valueOf(e.getMessage()));
        }
        if (isSecured && !store.isEmpty() && !store.equals(schedule.store()) && !restoreStores.contains(store)) {
            throw new RequestException(
                    ErrorCode.INVALID_REQUEST,
                    "a secured cluster can read only the stores listed in its configuration: add " + store
                            + " to restore-stores on every broker");
        }
        return store;
    }
}
