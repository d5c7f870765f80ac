package io.gokafka.broker.feature.links.mirror;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.config.ConfigException;
import io.gokafka.api.source.Fetched;
import io.gokafka.api.source.Source;
import io.gokafka.api.source.SourceException;
import io.gokafka.api.source.SourceReader;
import io.gokafka.api.storage.StorageException;
import io.gokafka.broker.feature.links.metadata.LinkSource;
import io.gokafka.broker.metadata.ClusterRecord.CopySet;
import io.gokafka.broker.metadata.CopyState;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Fetches for all partitions of one link that this broker leads, on a single virtual thread. The source reader combines the partitions on
 * each source broker into shared requests. The next fetch is in flight while the previous responses are written.
 *
 * <p>Threading: thread-safe. The thread is never interrupted, because it reads logs.
 */
final class LinkFetcher {
    private static final System.Logger LOG = System.getLogger(LinkFetcher.class.getName());
    private static final Duration IDLE_WAIT = Duration.ofMillis(250);

    private static final Duration UNTIL_WOKEN = Duration.ofMinutes(1);

    /** While a partition is left out of the fetch, a long poll would keep it waiting. A promotion needs fresh end offsets too. */
    private static final Duration BUSY_WAIT = Duration.ofMillis(25);

    /**
     * What to mirror.
     *
     * @param partitions each partition with its topic; empty while the link is paused
     * @param bytesPerSecond this broker's share of the link's limit; 0 for unlimited
     * @param links the number of active links on this broker
     */
    record Work(LinkSource source, Map<PartitionMirror, CopySet> partitions, double bytesPerSecond, int links) {}

    private record Connection(LinkSource of, Source source, SourceReader reader) {}

    private final MirrorServices services;
    private final Semaphore signal = new Semaphore(0);
    private final Thread thread;
    private final FetchThrottle rate;
    private final RecordGate gate;
    private volatile @Nullable Work work;
    private volatile boolean isClosed;
    private @Nullable Connection connection;
    private Set<PartitionMirror> active = Set.of();

    LinkFetcher(String name, MirrorServices services, RecordGate gate) {
        this.gate = gate;
        this.services = services;
        this.rate = new FetchThrottle(services.nanos().getAsLong());
        this.thread = Thread.ofVirtual().name("link-" + name).unstarted(this::run);
    }

    void start() {
        thread.start();
    }

    void assign(Work next) {
        work = next;
        wake();
    }

    void wake() {
        signal.release();
    }

    /** Stops the thread after its current fetch, without waiting. */
    void close() {
        isClosed = true;
        wake();
    }

    /** Waits for the thread to exit. */
    void join(Duration atMost) throws InterruptedException {
        thread.join(atMost);
    }

    private void run() {
        try {
            while (!isClosed) {
                signal.drainPermits();
                Work now = work;
                long pause = now == null ? IDLE_WAIT.toNanos() : attempt(now);
                if (pause > 0 && !isClosed) {
                    signal.tryAcquire(pause, TimeUnit.NANOSECONDS);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            active.forEach(PartitionMirror::end);
            disconnect();
        }
    }

    /** Returns how long to wait, in nanoseconds. */
    private long attempt(Work now) {
        try {
            return round(now);
        } catch (SourceException | ConfigException e) {
            active.forEach(copier -> copier.status().failed(e));
        } catch (RuntimeException defect) {
            LOG.log(Level.WARNING, thread.getName() + " failed and will try again", defect);
            active.forEach(PartitionMirror::end);
            active.forEach(copier -> copier.status().failed(defect));
        }
        disconnect();
        return IDLE_WAIT.toNanos();
    }

    private long round(Work now) {
        active.stream().filter(copier -> !now.partitions().containsKey(copier)).forEach(PartitionMirror::end);
        active = now.partitions().keySet();
        if (active.isEmpty()) {
            disconnect();
            return UNTIL_WOKEN.toNanos();
        }
        long throttled = rate.waitNanos(now.bytesPerSecond(), services.nanos().getAsLong());
        if (throttled > 0) {
            return throttled;
        }
        return services.memory().hasRoom() ? fetch(now) : BUSY_WAIT.toNanos();
    }

    private long fetch(Work now) {
        Map<TopicPartition, SourceReader.Position> positions = new LinkedHashMap<>();
        Map<TopicPartition, PartitionMirror> asking = new HashMap<>();
        boolean hurries = false;
        for (Map.Entry<PartitionMirror, CopySet> each : now.partitions().entrySet()) {
            PartitionMirror copier = each.getKey();
            Optional<SourceReader.Position> position = wanted(copier, each.getValue());
            position.ifPresent(at -> {
                positions.put(copier.partition().name(), at);
                asking.put(copier.partition().name(), copier);
            });
            hurries |= position.isEmpty() ? copier.isBusy() : each.getValue().state() != CopyState.COPYING;
        }
        Duration wait = hurries ? BUSY_WAIT : IDLE_WAIT;
        if (positions.isEmpty()) {
            return wait.toNanos();
        }
        int maxBytes = rate.fetchBytes(services.memory().fetchBytes(now.links()));
        Connection open = connect(now.source());
        Map<TopicPartition, Fetched> answers = open.reader().fetch(positions, maxBytes, wait);
        RecordGate.Pass pass = gate.fetched(open.source());
        boolean hadRoom = answers.values().stream()
                .noneMatch(each ->
                        each instanceof Fetched.Batches read && !read.batches().isEmpty());
        answers.forEach((name, answer) -> {
            PartitionMirror copier = asking.get(name);
            if (copier != null) {
                rate.fetched(copier.take(answer, hadRoom, pass));
            }
        });
        return 0;
    }

    /** A replica that has just been closed, or has failed, must not hold up the other partitions. */
    private static Optional<SourceReader.Position> wanted(PartitionMirror copier, CopySet mirror) {
        try {
            return copier.wanted(mirror);
        } catch (StorageException | IllegalStateException e) {
            copier.end();
            copier.status().failed(e);
            return Optional.empty();
        }
    }

    private Connection connect(LinkSource wanted) {
        if (connection == null || !connection.of().equals(wanted)) {
            disconnect();
            Source source = services.sources().apply(wanted);
            try {
                connection = new Connection(wanted, source, source.logs().openReader(wanted.clusterId()));
            } catch (RuntimeException e) {
                source.close();
                throw e;
            }
        }
        return connection;
    }

    private void disconnect() {
        Connection open = connection;
        connection = null;
        if (open != null) {
            open.reader().close();
            open.source().close();
        }
    }
}
