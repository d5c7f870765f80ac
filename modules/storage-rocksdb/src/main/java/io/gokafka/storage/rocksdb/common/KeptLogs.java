package io.gokafka.storage.rocksdb.common;

import io.gokafka.api.LogId;
import io.gokafka.api.storage.StorageException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The names of quarantined logs. A quarantined log is an ordinary log that has been renamed, so the on-disk formats need no support for it.
 */
public final class KeptLogs {
    private static final String ENDING = ".damaged";

    private KeptLogs() {}

    /** The log's name in quarantine; empty if that would be too long, which never happens for the names that a broker uses. */
    public static Optional<LogId> nameOf(LogId id) {
        try {
            return Optional.of(new LogId(id + ENDING));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /** Like {@link #nameOf}, but throws {@link StorageException} for a name that is too long. */
    public static LogId requireNameOf(LogId id) {
        return nameOf(id)
                .orElseThrow(() -> new StorageException(
                        "cannot quarantine log " + id + ": its name is longer than 232 characters"));
    }

    /** Throws {@link StorageException} if the name is reserved for quarantined logs. */
    public static void checkOrdinary(LogId id) {
        if (isKept(id)) {
            throw new StorageException(
                    "cannot open log " + id + ": the suffix " + ENDING + " is reserved for quarantined logs");
        }
    }

    /** The stored logs that are not quarantined. */
    public static Set<LogId> ordinary(Set<LogId> stored) {
        return Set.copyOf(stored.stream().filter(id -> !isKept(id)).toList());
    }

    /** The quarantined logs by their original names, each mapped to the storage directory. */
    public static Map<LogId, Path> kept(Set<LogId> stored, Path directory) {
        Map<LogId, Path> kept = new TreeMap<>();
        for (LogId id : stored) {
            if (isKept(id)) {
                kept.put(new LogId(id.value().substring(0, id.value().length() - ENDING.length())), directory);
            }
        }
        return kept;
    }

    private static boolean isKept(LogId id) {
        return id.value().endsWith(ENDING);
    }
}
