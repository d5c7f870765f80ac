package io.gokafka.broker.feature.backups.store;

import io.gokafka.api.objects.ObjectStore;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Stops a store's owner from deleting a backup that another cluster is restoring. A hold is the object {@code holds/BACKUP/RESTORE-ID},
 * which contains its expiry time, so a lost cluster cannot hold a backup forever.
 *
 * <p>Threading: thread-safe; the methods block and throw {@link ObjectStoreException}.
 */
public record Holds(ObjectStore store) {
    /** How often a restore renews its hold. */
    public static final Duration RENEWAL = Duration.ofMinutes(10);

    /** Long enough for brokers that are stopped overnight, and for clock skew between the clusters. */
    static final Duration LIFETIME = Duration.ofDays(1);

    private static final String PREFIX = "holds/";
    private static final int MAX_BYTES = 64;

    /** Writes or renews a hold. */
    public void put(String backup, UUID restore, Instant now) throws InterruptedException {
        store.put(PREFIX + backup + "/" + restore, StandardCharsets.UTF_8.encode(now.plus(LIFETIME) + "\n"));
    }

    /** Releases a hold. */
    public void release(String backup, UUID restore) throws InterruptedException {
        store.delete(PREFIX + backup + "/" + restore);
    }

    /** Whether a backup must be kept. Also deletes its expired holds. Only the store's owner calls this. */
    public boolean isHeld(BackupId backup, Instant now) throws InterruptedException {
        List<String> keys = new ArrayList<>();
        store.list(PREFIX + backup + "/", hold -> keys.add(hold.key()));
        for (String key : keys) {
            if (store.read(key, 0, MAX_BYTES)
                    .filter(content -> !hasExpired(content, now))
                    .isPresent()) {
                return true;
            }
            store.delete(key);
        }
        return false;
    }

    private static boolean hasExpired(ByteBuffer content, Instant now) {
        try {
            return Instant.parse(
                            StandardCharsets.UTF_8.decode(content).toString().strip())
                    .isBefore(now);
        } catch (DateTimeParseException _) {
            return false; // a corrupt read does not prove that the hold has expired
        }
    }
}
