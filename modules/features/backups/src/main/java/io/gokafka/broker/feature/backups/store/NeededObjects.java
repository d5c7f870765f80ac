package io.gokafka.broker.feature.backups.store;

import io.gokafka.api.objects.ObjectStoreException;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.broker.tier.ObjectName;
import io.gokafka.broker.tier.TierLog;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.function.Predicate;

/**
 * The objects that a set of backups references. Lists are read only when a query touches them. Queries can return false positives.
 *
 * <p>Threading: not thread-safe; the methods block and throw {@link ObjectStoreException}. An unreadable manifest or list could reference
 * any object, so nothing is reported as unreferenced then.
 */
public final class NeededObjects {
    private final Archive archive;
    private final Set<BackupId> backups = new HashSet<>();
    private final IdFilter ids = new IdFilter();
    private final Map<PartitionKey, Set<LogObject>> unopened = new HashMap<>();

    /** Starts with no backups. */
    public NeededObjects(Archive archive) {
        this.archive = archive;
    }

    /** Whether every added backup is in this list. */
    public boolean isWithin(List<BackupId> all) {
        return Set.copyOf(all).containsAll(backups);
    }

    /** Reads the manifests that have not been added yet. */
    public void add(List<BackupId> all) throws InterruptedException {
        for (BackupId id : all) {
            if (!backups.contains(id)) {
                archive.manifest(id).objects().forEach(this::note);
                backups.add(id);
            }
        }
    }

    private synchronized void note(LogObject entry) {
        ids.add(entry.id());
        if (entry.isList()) {
            listsOf(entry.partition()).add(entry);
        }
    }

    private synchronized Set<LogObject> listsOf(PartitionKey log) {
        return unopened.computeIfAbsent(log, _ -> new LinkedHashSet<>());
    }

    /** Tests by ID whether an object under {@code logs/} may be referenced. */
    public LongPredicate ofBackups() throws InterruptedException {
        Parallel.forEach(
                List.copyOf(unopened.keySet()),
                Limits.SMALL_CALLS,
                log -> open(log, list -> list.tiered().isEmpty()));
        return ids::mayHave;
    }

    /** Whether a key under {@code tiers/} may be referenced. */
    public boolean mayHaveTiered(String key) throws InterruptedException {
        Optional<ObjectName> name = ObjectName.ofKey(key);
        Optional<TierLog> log = TierLog.ofKey(key);
        if (name.isEmpty() || log.isEmpty() || ids.mayHave(name.get().id())) {
            return true;
        }
        try {
            open(
                    new PartitionKey(log.get().topic(), log.get().partition()),
                    list -> list.from() < name.get().end()
                            && list.end() > name.get().from());
        } catch (ObjectStoreException e) {
            if (e.mayPass()) {
                throw e;
            }
            return true; // one lost list must not protect the objects of other offsets
        }
        return ids.mayHave(name.get().id());
    }

    /** Opens the highest lists first, so that a list shared by several parents is read only once. */
    private void open(PartitionKey log, Predicate<LogObject> isWanted) throws InterruptedException {
        Set<LogObject> lists = listsOf(log);
        while (true) {
            Optional<LogObject> next = lists.stream().filter(isWanted).max(Comparator.comparingInt(LogObject::level));
            if (next.isEmpty()) {
                return;
            }
            archive.tree().children(next.get()).forEach(this::note);
            lists.remove(next.get());
        }
    }
}
