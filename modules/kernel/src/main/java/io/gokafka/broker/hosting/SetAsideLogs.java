package io.gokafka.broker.hosting;

import io.gokafka.api.LogId;
import io.gokafka.api.storage.Storage;
import io.gokafka.api.storage.StorageException;
import io.gokafka.broker.clock.BrokerClock;
import io.gokafka.broker.partition.replica.FreeSpace;
import io.gokafka.broker.partition.replica.Replica;
import io.gokafka.broker.thread.Worker;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Deletes quarantined corrupt logs once the replacement replica has been caught up for a day. A log is deleted sooner if the disk is below
 * its reserve, because the replica could not catch up otherwise. Both cases require a leader, which has all committed entries.
 *
 * <p>A restart resets the one-day timer.
 *
 * <p>Threading: one thread at a time calls {@link #pass}; {@link #start} creates a worker for it.
 */
public final class SetAsideLogs {
    /** How long a corrupt log is kept for inspection after its replica has caught up. */
    static final Duration KEPT = Duration.ofDays(1);

    private static final System.Logger LOG = System.getLogger(SetAsideLogs.class.getName());
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    /** A replica whose old log is quarantined at {@code place}. */
    private record BegunAnew(Replica replica, Path place, boolean whole) {}

    private final Storage storage;
    private final Supplier<Collection<Replica>> replicas;
    private final FreeSpace freeSpace;
    private final InstantSource clock;
    private final Map<Replica, Instant> wholeSince = new HashMap<>();

    SetAsideLogs(Storage storage, Supplier<Collection<Replica>> replicas, FreeSpace freeSpace, InstantSource clock) {
        this.storage = storage;
        this.replicas = replicas;
        this.freeSpace = freeSpace;
        this.clock = clock;
    }

    /**
     * Starts a worker that deletes the logs.
     *
     * @param replicas supplies the currently open replicas
     */
    public static Worker start(Storage storage, Supplier<Collection<Replica>> replicas, FreeSpace freeSpace) {
        SetAsideLogs logs = new SetAsideLogs(storage, replicas, freeSpace, BrokerClock.steady());
        return Worker.start("set-aside-logs", INTERVAL, logs::pass);
    }

    /** Deletes the logs that are no longer needed. */
    void pass() {
        Map<LogId, Path> kept = storage.keptAside();
        List<BegunAnew> all = new ArrayList<>();
        for (Replica replica : replicas.get()) {
            Path place = kept.get(replica.id());
            if (place != null && replica.fault().isEmpty() && hasLeader(replica)) {
                all.add(new BegunAnew(replica, place, isWhole(replica)));
            }
        }
        wholeSince.keySet().retainAll(all.stream().map(BegunAnew::replica).collect(Collectors.toSet()));
        all.sort(Comparator.comparing(BegunAnew::whole).reversed()); // caught-up replicas' old logs go first
        all.forEach(this::consider);
    }

    private void consider(BegunAnew anew) {
        Instant now = clock.instant();
        if (anew.whole()
                && !wholeSince.computeIfAbsent(anew.replica(), whole -> now).isAfter(now.minus(KEPT))) {
            discard(anew, "the replica has been back in sync for " + KEPT.toHours() + " hours");
        } else if (isShort(freeSpace)) {
            discard(anew, "the disk is full and this replica can be rebuilt from the leader");
        }
    }

    /** Whether the disk is still below its reserve. Queries the disk, because the last deletion may have freed enough. */
    static boolean isShort(FreeSpace freeSpace) {
        return !freeSpace.hasFreeSpace() && !freeSpace.leavesReserve(0);
    }

    static boolean isWhole(Replica replica) {
        try {
            return !replica.vote().mayHaveForgotten();
        } catch (StorageException e) {
            LOG.log(Level.DEBUG, "Cannot read the vote of {0}: {1}", replica.id(), e.getMessage());
            return false;
        }
    }

    static boolean hasLeader(Replica replica) {
        return replica.status()
                .map(status -> status.role().leader().isPresent())
                .orElse(false);
    }

    /** A failed deletion is retried in the next pass. */
    private void discard(BegunAnew anew, String why) {
        LogId id = anew.replica().id();
        try {
            storage.discardAside(id);
            wholeSince.remove(anew.replica());
            LOG.log(Level.INFO, "Deleted the corrupt log of {1} in {0}: {2}", anew.place(), id, why);
        } catch (StorageException e) {
            LOG.log(
                    Level.WARNING,
                    "Failed to delete the corrupt log of {0}, which is no longer needed: {1}",
                    id,
                    e.getMessage());
        }
    }
}
