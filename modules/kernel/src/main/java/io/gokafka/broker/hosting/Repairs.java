package io.gokafka.broker.hosting;

import io.gokafka.api.LogId;
import io.gokafka.api.consensus.ConsensusException;
import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.api.storage.Storage;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a corrupt or diverged log is quarantined and replaced with an empty one, to be re-replicated from the leader.
 *
 * <p>The replica forgets what it has acknowledged, so it does not vote until it has caught up. As with lost disks, a majority of the
 * replicas must be intact.
 *
 * <p>Threading: thread-safe.
 */
public final class Repairs {
    /** The maximum number of repairs of one log within {@link #WITHIN}. More frequent corruption points to a faulty disk. */
    static final int MAX_REPAIRS = 3;

    static final Duration WITHIN = Duration.ofHours(1);

    private static final System.Logger LOG = System.getLogger(Repairs.class.getName());

    private final Storage storage;
    private final InstantSource clock;
    private final Consumer<LogId> keepEnd;
    private final Map<LogId, Deque<Instant>> done = new HashMap<>();

    /** Creates an instance that repairs the logs in a storage. */
    public Repairs(Storage storage, InstantSource clock) {
        this(storage, clock, _ -> {});
    }

    /**
     * Creates an instance that repairs the logs in a storage.
     *
     * @param keepEnd preserves the newest records of an intact log, because not every storage keeps quarantined logs
     */
    public Repairs(Storage storage, InstantSource clock, Consumer<LogId> keepEnd) {
        this.keepEnd = keepEnd;
        this.storage = storage;
        this.clock = clock;
    }

    /** Whether a failure, or one of its causes, is a {@link CorruptLogException}. */
    public static boolean isDamage(Throwable failure) {
        for (@Nullable Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof CorruptLogException) {
                return true;
            }
        }
        return false;
    }

    /** Whether a failure means that the log is unusable: corrupt, or diverged after an unclean election. */
    static boolean isOfLog(Throwable failure) {
        return isDamage(failure) || failure instanceof ConsensusException.Diverged;
    }

    /**
     * Whether the log may be replaced with an empty one; if so, counts the repair. Denied if there are no other replicas to copy from, or
     * after {@link #MAX_REPAIRS} recent repairs.
     *
     * @param others the number of other replicas
     */
    public synchronized boolean allows(LogId id, int others, Throwable failure) {
        if (!isOfLog(failure)) {
            return false;
        }
        if (others < 1) {
            LOG.log(Level.ERROR, "The only replica of {0} is corrupt; leaving its log untouched", id);
            return false;
        }
        Deque<Instant> times = done.computeIfAbsent(id, log -> new ArrayDeque<>());
        Instant now = clock.instant();
        times.removeIf(time -> time.isBefore(now.minus(WITHIN)));
        if (times.size() == MAX_REPAIRS) {
            LOG.log(
                    Level.ERROR,
                    "The log of {0} is corrupt again after {1} repairs within an hour; check the disk, then restart this broker",
                    id,
                    MAX_REPAIRS);
            return false;
        }
        times.add(now);
        return true;
    }

    /** Quarantines a closed log. One that is merely outdated is deleted, because it holds nothing of its own but deleted values. */
    public void setAside(LogId id, Throwable damage) {
        if (damage instanceof ConsensusException.Outdated) {
            LOG.log(Level.INFO, "Copying {0} again from the start, because {1}", id, damage.getMessage());
            storage.delete(id);
            return;
        }
        if (!isDamage(damage)) {
            keepEnd.accept(id);
        }
        String kept = storage.setAside(id)
                .map(place -> "quarantined in " + place)
                .orElse("deleted (this storage engine has no quarantine)");
        LOG.log(
                Level.WARNING,
                "The log of " + id + (isDamage(damage) ? " is corrupt" : " no longer belongs to the partition")
                        + " and was " + kept + "; re-replicating from the other replicas: "
                        + damage.getMessage());
    }
}
