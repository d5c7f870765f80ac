package io.gokafka.broker.feature.tiering.sweep;

import io.gokafka.api.objects.ObjectStoreException;
import io.gokafka.broker.feature.tiering.store.StoreMeter;
import io.gokafka.broker.feature.tiering.store.TierStore;
import io.gokafka.broker.tier.ObjectName;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Batches the deletions of one sweep. Each batch reads the list of backups once. Not thread-safe; blocks. */
final class Deletions {
    private static final System.Logger LOG = System.getLogger(Deletions.class.getName());

    /** About 15 MB of keys. */
    static final int BATCH = 100_000;

    private final TierStore store;
    private final long term;
    private final int batchSize;
    private final List<String> batch = new ArrayList<>();
    private long listedObjects;
    private boolean hasDeletedRecords;

    Deletions(TierStore store, long term, int batchSize) {
        this.store = store;
        this.term = term;
        this.batchSize = batchSize;
    }

    long listedObjects() {
        return listedObjects;
    }

    /** Queues unlisted objects, which are deleted by {@link #flush} at the latest. */
    void add(List<String> keys, long logStart) throws InterruptedException {
        hasDeletedRecords |= keys.stream()
                .flatMap(key -> ObjectName.ofKey(key).stream())
                .anyMatch(object -> object.end() <= logStart);
        batch.addAll(keys);
        if (batch.size() >= batchSize) {
            flush();
        }
    }

    void flush() throws InterruptedException {
        List<String> keys = List.copyOf(batch);
        batch.clear();
        try {
            var _ = delete(keys);
        } catch (ObjectStoreException e) {
            // A bucket may forbid deletion on purpose. Objects replaced by merges hold no records that should be gone.
            if (e.mayPass() || hasDeletedRecords) {
                throw e;
            }
            LOG.log(System.Logger.Level.DEBUG, "Failed to delete replaced objects: {0}", e.getMessage());
        }
    }

    /** A later term may follow a recovery, which reuses offsets. */
    void deleteBelow(StoredLog stored, long offset) throws InterruptedException {
        var _ = deleteEach(stored, object -> object.end() <= offset && object.term() <= stored.highestTerm());
    }

    /** The markers are deleted last. */
    void deleteAll(StoredLog stored) throws InterruptedException {
        if (deleteEach(stored, _ -> true)) {
            for (String mark : stored.marks()) {
                store.delete(stored.log().prefix() + mark);
            }
        }
    }

    /** Proceeds in offset order, and returns false at the first batch in which a backup retains an object. */
    private boolean deleteEach(StoredLog stored, Predicate<ObjectName> isUnlisted) throws InterruptedException {
        NavigableSet<String> keys = new TreeSet<>();
        do {
            keys.clear();
            store.list(stored.log().prefix(), key -> {
                listedObjects++;
                if (ObjectName.ofKey(key).filter(isUnlisted).isPresent() && keys.add(key) && keys.size() > batchSize) {
                    keys.removeLast();
                }
            });
            if (delete(List.copyOf(keys)) < keys.size()) {
                return false;
            }
        } while (keys.size() == batchSize);
        return true;
    }

    private int delete(List<String> keys) throws InterruptedException {
        int deleted = keys.isEmpty() ? 0 : store.shared().deleteUnneeded(keys, term);
        store.meter().add(StoreMeter.Kind.DELETE, deleted);
        return deleted;
    }
}
