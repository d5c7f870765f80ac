package io.gokafka.broker.hosting;

import io.gokafka.api.LogId;
import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.api.storage.OffsetOutOfRangeException;
import io.gokafka.api.storage.Storage;
import io.gokafka.api.storage.StorageException;
import io.gokafka.api.storage.StorageScrub;
import io.gokafka.broker.clock.BrokerClock;
import io.gokafka.broker.partition.replica.Replica;
import io.gokafka.broker.thread.Worker;
import io.gokafka.common.storage.EntryVerifier;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * Finds latent corruption by slowly reading each of this broker's logs once per interval. A replica with a corrupt log stops and is
 * repaired as usual. A storage whose logs share files is read file by file ({@link StorageScrub}), with each file scheduled like a log.
 *
 * <p>The time of the last check is not stored. After a restart, each log is scheduled at a random time within the interval, so brokers that
 * restart often still check their logs, and the logs are never all due at once.
 *
 * <p>Threading: one thread at a time calls {@link #pass}; {@link #start} creates a worker for it.
 */
public final class Scrub {
    private static final System.Logger LOG = System.getLogger(Scrub.class.getName());
    private static final Duration LOOK = Duration.ofSeconds(10);
    private static final long NANOS = 1_000_000_000L;

    /** Sleeps for the given number of nanoseconds. */
    interface Pause {
        void of(long nanos) throws InterruptedException;
    }

    private final Supplier<Collection<Replica>> replicas;
    private final Supplier<Optional<StorageScrub>> ofStorage;
    private final long bytesPerSecond;
    private final Duration interval;
    private final InstantSource clock;
    private final RandomGenerator random;
    private final Pause pause;
    private final Map<LogId, Instant> due = new HashMap<>();
    private final Map<Integer, Instant> filesDue = new HashMap<>();
    private Instant reported;
    private long logs;
    private long bytes;
    private long damaged;
    private long unread;

    Scrub(
            Supplier<Optional<StorageScrub>> ofStorage,
            Supplier<Collection<Replica>> replicas,
            long bytesPerSecond,
            Duration interval,
            InstantSource clock,
            RandomGenerator random,
            Pause pause) {
        this.ofStorage = ofStorage;
        this.replicas = replicas;
        this.bytesPerSecond = bytesPerSecond;
        this.interval = interval;
        this.clock = clock;
        this.random = random;
        this.pause = pause;
        this.reported = clock.instant();
    }

    /**
     * Starts a worker that scrubs the logs.
     *
     * @param replicas supplies the currently open replicas
     * @param bytesPerSecond must be greater than 0
     * @param interval how often each log is read
     */
    public static Worker start(
            Storage storage,
            Supplier<Collection<Replica>> replicas,
            long bytesPerSecond,
            Duration interval,
            RandomGenerator random) {
        Scrub scrub = new Scrub(
                storage::scrub,
                replicas,
                bytesPerSecond,
                interval,
                BrokerClock.steady(),
                random,
                nanos -> Thread.sleep(Duration.ofNanos(nanos)));
        return Worker.start("scrub", interval.compareTo(LOOK) < 0 ? interval : LOOK, scrub::pass);
    }

    /** Reads the logs that are due. */
    void pass() throws InterruptedException {
        Collection<Replica> present = replicas.get();
        due.keySet().retainAll(present.stream().map(Replica::id).collect(Collectors.toSet()));
        for (Replica replica : present) {
            Instant now = clock.instant();
            Instant when = due.computeIfAbsent(replica.id(), id -> now.plus(partOfInterval()));
            if (!when.isAfter(now) && replica.fault().isEmpty()) {
                scrub(replica);
                due.put(replica.id(), clock.instant().plus(interval));
            }
        }
        scrubFiles();
        report();
    }

    private void scrubFiles() throws InterruptedException {
        List<Integer> files = ofStorage.get().map(StorageScrub::files).orElse(List.of());
        filesDue.keySet().retainAll(new HashSet<>(files));
        for (int file : files) {
            Instant now = clock.instant();
            if (!filesDue.computeIfAbsent(file, _ -> now.plus(partOfInterval())).isAfter(now)) {
                scrubFile(file);
                filesDue.put(file, clock.instant().plus(interval));
            }
        }
    }

    private void scrubFile(int file) throws InterruptedException {
        try {
            ofStorage.get().orElseThrow().checkFile(file, new Suspects());
        } catch (StorageException e) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            unread++;
            LOG.log(
                    Level.WARNING,
                    "Scrub could not finish checking a storage file; check the disk: {0}",
                    e.getMessage());
        }
    }

    /** Rereads the entries that a check flags as suspect, using the normal read path. */
    private final class Suspects implements StorageScrub.Listener {
        private final Map<LogId, Replica> open = new HashMap<>();

        @Override
        public void read(int count) throws InterruptedException {
            throttle(count);
        }

        @Override
        public void suspect(LogId log, long index) {
            if (open.isEmpty()) {
                replicas.get().forEach(replica -> open.put(replica.id(), replica));
            }
            Replica replica = open.get(log);
            if (replica != null && replica.takesPart() && index <= replica.commitIndex()) {
                try {
                    var _ = EntryVerifier.read(replica.waitingLog(), index, index, 1);
                } catch (OffsetOutOfRangeException _) {
                    // The entry has since been dropped.
                } catch (StorageException e) {
                    failed(replica, e);
                }
            }
        }
    }

    private Duration partOfInterval() {
        return Duration.ofMillis(random.nextLong(interval.toMillis()));
    }

    private void scrub(Replica replica) throws InterruptedException {
        try {
            Optional<StorageScrub> byFile = ofStorage.get();
            if (byFile.isPresent()) {
                replica.loadVoteAndSnapshot();
                byFile.get().checkLog(replica.id(), new Suspects());
            } else {
                new LogScrub(replica, this::throttle).run();
            }
            logs++;
        } catch (StorageException e) {
            failed(replica, e);
        }
    }

    private void failed(Replica replica, StorageException e) {
        if (e instanceof CorruptLogException) {
            damaged++;
            replica.fail(e);
        } else {
            unread(replica, e);
        }
    }

    /**
     * A read can fail without corruption, for example when file descriptors run out, so warn the operator and keep the replica running.
     */
    private void unread(Replica replica, StorageException why) {
        if (replicas.get().contains(replica) && replica.fault().isEmpty()) {
            unread++;
            LOG.log(
                    Level.WARNING,
                    "Scrub could not read all of {0}, so it may not be intact; check the disk: {1}",
                    replica.id(),
                    why.getMessage());
        } else {
            LOG.log(Level.DEBUG, "{0} was closed while being read", replica.id());
        }
    }

    private void throttle(int read) throws InterruptedException {
        bytes += read;
        pause.of((long) (read * (double) NANOS / bytesPerSecond));
    }

    private void report() {
        if (!clock.instant().isBefore(reported.plus(interval))) {
            LOG.log(
                    Level.INFO,
                    "Scrub results since {0}: {1} logs ({2} bytes) fully read, {3} corrupt, {4} unreadable",
                    reported,
                    logs,
                    Long.toString(bytes),
                    damaged,
                    unread);
            reported = clock.instant();
            logs = 0;
            bytes = 0;
            damaged = 0;
            unread = 0;
        }
    }

    /** When logs are due, for tests. */
    List<Instant> dueTimes() {
        return List.copyOf(due.values());
    }
}
