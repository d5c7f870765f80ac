package io.gokafka.broker.hosting;

import io.gokafka.broker.clock.BrokerClock;
import io.gokafka.broker.offline.Folders;
import io.gokafka.broker.partition.replica.FreeSpace;
import io.gokafka.broker.partition.replica.Replica;
import io.gokafka.broker.thread.Worker;
import io.gokafka.common.file.FileErrors;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Deletes the quarantined directory of a corrupt storage, as {@link SetAsideLogs} does for individual logs. It is deleted once all of the
 * broker's replicas have been caught up for a day, or sooner if the disk is below its reserve. Every group must have a leader, which has
 * all committed entries. While any group has none, for example because its only replica was lost, the entire directory is kept.
 *
 * <p>The directory is kept for at least an hour, because the lifecycle's {@code StorageRepair} only rejects a second repair while it
 * exists. A restart resets the one-day timer.
 *
 * <p>Threading: one thread at a time calls {@link #pass}; {@link #start} creates a worker for it.
 */
public final class SetAsideStorage {
    static final Duration MIN_AGE = Duration.ofHours(1);

    private static final System.Logger LOG = System.getLogger(SetAsideStorage.class.getName());
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    private final Path place;
    private final Supplier<Collection<Replica>> replicas;
    private final BooleanSupplier all;
    private final FreeSpace freeSpace;
    private final InstantSource clock;
    private @Nullable Instant wholeSince;

    SetAsideStorage(
            Path place,
            Supplier<Collection<Replica>> replicas,
            BooleanSupplier all,
            FreeSpace freeSpace,
            InstantSource clock) {
        this.place = place;
        this.replicas = replicas;
        this.all = all;
        this.freeSpace = freeSpace;
        this.clock = clock;
    }

    /**
     * Starts a worker that deletes the directory.
     *
     * @param place the directory, which does not have to exist
     * @param replicas supplies the currently open replicas
     * @param all whether all replicas that are assigned to this broker are open
     */
    public static Worker start(
            Path place, Supplier<Collection<Replica>> replicas, BooleanSupplier all, FreeSpace freeSpace) {
        SetAsideStorage storage = new SetAsideStorage(place, replicas, all, freeSpace, BrokerClock.steady());
        return Worker.start("set-aside-storage", INTERVAL, storage::pass);
    }

    /** Deletes the directory once it is no longer needed. A failed deletion is retried in the next pass. */
    void pass() {
        try {
            if (Files.isDirectory(place)) {
                consider(replicas.get());
            } else {
                wholeSince = null;
            }
        } catch (IOException e) {
            LOG.log(
                    Level.WARNING,
                    "Failed to delete {0}, which is no longer needed: {1}",
                    place,
                    FileErrors.explain(e));
        }
    }

    private void consider(Collection<Replica> present) throws IOException {
        Instant now = clock.instant();
        boolean led =
                all.getAsBoolean() && present.stream().allMatch(r -> r.fault().isEmpty() && SetAsideLogs.hasLeader(r));
        if (!led || !present.stream().allMatch(SetAsideLogs::isWhole)) {
            wholeSince = null;
        } else if (wholeSince == null) {
            wholeSince = now;
        }
        if (wholeSince != null && !wholeSince.isAfter(now.minus(SetAsideLogs.KEPT))) {
            delete("all replicas have been back in sync for " + SetAsideLogs.KEPT.toHours() + " hours");
        } else if (led && SetAsideLogs.isShort(freeSpace) && isOlderThanAnHour(now)) {
            delete("the disk is full and every partition can be re-replicated from its leader");
        }
    }

    private boolean isOlderThanAnHour(Instant now) throws IOException {
        return Files.getLastModifiedTime(place).toInstant().isBefore(now.minus(MIN_AGE));
    }

    private void delete(String why) throws IOException {
        Folders.delete(place);
        wholeSince = null;
        LOG.log(Level.INFO, "Deleted the corrupt storage in {0}: {1}", place, why);
    }
}
