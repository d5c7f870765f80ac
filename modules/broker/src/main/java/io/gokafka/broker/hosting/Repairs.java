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
 * Decides when a replica whose log is damaged, or not the partition's any more, begins anew with an empty one, which its leader fills. The old
 * log is set aside.
 *
 * <p>It is one replica less that remembers what was acknowledged, until it has caught up: it does not vote as if it did. So a majority
 * of the replicas must be whole, as when disks are lost.
 *
 * <p>Threading: safe for use by several threads.
 */
public final class Repairs {
    /** How often one log is repaired within {@link #WITHIN}; a disk that damages it more often is what needs repair. */
    static final int MOST = 3;

    static final Duration WITHIN = Duration.ofHours(1);

    private static final System.Logger LOG = System.getLogger(Repairs.class.getName());

    private final Storage storage;
    private final InstantSource clock;
    private final Consumer<LogId> keepEnd;
    private final Map<LogId, Deque<Instant>> done = new HashMap<>();

    /** Of the logs of a storage. */
    public Repairs(Storage storage, InstantSource clock) {
        this(storage, clock, _ -> {});
    }

    /**
     * Of the logs of a storage.
     *
     * @param keepEnd keeps the newest records of an intact log, because not every storage keeps a log that is set aside
     */
    public Repairs(Storage storage, InstantSource clock, Consumer<LogId> keepEnd) {
        this.keepEnd = keepEnd;
        this.storage = storage;
        this.clock = clock;
    }

    /** Whether a failure, or what caused it, is that bytes are not what was written. */
    public static boolean isDamage(Throwable failure) {
        for (@Nullable Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof CorruptLogException) {
                return true;
            }
        }
        return false;
    }

    /** Whether a failure is that the log is of no use: damaged, or left behind when an operator let another replica lead without a majority. */
    static boolean isOfLog(Throwable failure) {
        return isDamage(failure) || failure instanceof ConsensusException.Diverged;
    }

    /**
     * Whether beginning anew is a remedy, and counts it: not without other replicas, from which to get everything, and not more often
     * than a sound disk makes it necessary.
     *
     * @param others how many other replicas there are
     */
    public synchronized boolean allows(LogId id, int others, Throwable failure) {
        if (!isOfLog(failure)) {
            return false;
        }
        if (others < 1) {
            LOG.log(Level.ERROR, "the only log of {0} is damaged; it is left as it is", id);
            return false;
        }
        Deque<Instant> times = done.computeIfAbsent(id, log -> new ArrayDeque<>());
        Instant now = clock.instant();
        times.removeIf(time -> time.isBefore(now.minus(WITHIN)));
        if (times.size() == MOST) {
            LOG.log(
                    Level.ERROR,
                    "the log of {0} is damaged again, after {1} repairs in an hour: look after the disk, then start this"
                            + " broker anew",
                    id,
                    MOST);
            return false;
        }
        times.add(now);
        return true;
    }

    /** Sets a log aside, which is closed. */
    public void setAside(LogId id, Throwable damage) {
        if (!isDamage(damage)) {
            keepEnd.accept(id);
        }
        String kept =
                storage.setAside(id).map(place -> " (kept in " + place + ")").orElse("");
        LOG.log(
                Level.WARNING,
                "the log of " + id + (isDamage(damage) ? " is damaged" : " is not the partition's any more")
                        + ", and is set aside" + kept + "; this replica gets everything from the others: "
                        + damage.getMessage());
    }
}
