package io.gokafka.broker.hosting;

import io.gokafka.api.consensus.ConsensusException;
import io.gokafka.api.storage.NotIndexedException;
import io.gokafka.api.storage.StorageException;
import io.gokafka.broker.compaction.CompactionRate;
import io.gokafka.broker.config.BrokerConfig.CheckIntervals;
import io.gokafka.broker.partition.HostedPartition;
import io.gokafka.broker.partition.Partition;
import io.gokafka.broker.thread.Worker;
import io.gokafka.common.memory.MemoryAccount;
import io.gokafka.common.memory.MemoryBudget;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Schedules compaction. The leaders decide what to compact ({@link CompactionLook}), and each replica compacts its own log.
 *
 * <p>Threading: a single worker, so that the memory for keys is only needed once. Each partition gets one round per pass, largest backlog
 * first.
 */
public final class CompactionSchedule implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(CompactionSchedule.class.getName());

    /** A new compaction mark takes a moment to be committed and snapshotted, so changed partitions are rechecked at this interval. */
    private static final Duration SOON = Duration.ofSeconds(1);

    private static final int LOOKS_SOON = 3;

    private record Backlog(Partition partition, long bytes) {}

    private final HostedPartitions hosted;
    private final CompactionLook look;
    private final Duration interval;
    private final MemoryBudget keys;
    private final CompactionRate rate;
    private final ReentrantLock passing = new ReentrantLock();
    private final Worker worker;
    private List<Partition> changed = List.of();
    private int looksLeft;
    private long due = System.nanoTime();
    private volatile boolean closed;

    /**
     * Starts the worker, which checks immediately and then periodically.
     *
     * @param intervals the shorter of the two intervals is used
     * @param keyBytes the memory budget for one log's keys
     * @param bytesPerSecond the limit on the combined reads and writes of all compactions; at least 1
     */
    public CompactionSchedule(HostedPartitions hosted, CheckIntervals intervals, long keyBytes, long bytesPerSecond) {
        this.rate = CompactionRate.of(bytesPerSecond);
        this.hosted = hosted;
        this.look = new CompactionLook(hosted);
        this.interval = shorter(intervals.compaction(), intervals.retention());
        this.keys = MemoryAccount.HEAP.separate("compaction", keyBytes);
        this.worker = Worker.of("compaction", shorter(interval, SOON), this::pass);
        worker.begin();
    }

    private static Duration shorter(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }

    private void pass() {
        if (!passing.tryLock()) {
            return; // the schedule is closing
        }
        try {
            if (System.nanoTime() - due >= 0) {
                due = System.nanoTime() + interval.toNanos();
                changed = look.pass();
                looksLeft = LOOKS_SOON;
                compact(hosted.all());
            } else if (!changed.isEmpty()) {
                compact(changed);
                looksLeft--;
                changed = looksLeft > 0 ? changed : List.of();
            }
        } finally {
            passing.unlock();
        }
    }

    private void compact(Collection<? extends HostedPartition> partitions) {
        boolean more = false;
        for (Backlog backlog : backlogs(partitions)) {
            more |= !closed && compact(backlog.partition());
        }
        if (more) {
            due = System.nanoTime();
            worker.wake();
        }
    }

    private static List<Backlog> backlogs(Collection<? extends HostedPartition> partitions) {
        return partitions.stream()
                .filter(Partition.class::isInstance)
                .map(Partition.class::cast)
                .map(partition -> new Backlog(partition, backlogOf(partition)))
                .filter(backlog -> backlog.bytes() > 0)
                .sorted(Comparator.comparingLong(Backlog::bytes).reversed())
                .toList();
    }

    /** A partition that is closing has no backlog. */
    private static long backlogOf(Partition partition) {
        try {
            return partition.compactionBacklog();
        } catch (ConsensusException | StorageException e) {
            LOG.log(Level.DEBUG, "Postponing compaction of {0}: {1}", partition.name(), e.getMessage());
            return 0;
        }
    }

    /** A round that fails or has to wait for disk space loses no data, and is retried in the next pass. */
    private boolean compact(Partition partition) {
        try (var _ = keys.forceReserve(keys.limit())) {
            return partition.compact(keys.limit(), rate, () -> closed);
        } catch (NotIndexedException e) {
            LOG.log(Level.DEBUG, "Postponing compaction of {0}: {1}", partition.name(), e.getMessage());
            return false;
        } catch (ConsensusException | StorageException e) {
            LOG.log(
                    Level.WARNING,
                    "Compaction of " + partition.name() + " failed and will be retried: " + e.getMessage(),
                    e);
            return false;
        }
    }

    /** Waits briefly for the worker to stop on its own, because an interrupt would close the files that it is reading. */
    @Override
    public void close() {
        closed = true;
        passing.lock();
        try {
            worker.close();
        } finally {
            passing.unlock();
        }
    }
}
