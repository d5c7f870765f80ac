package io.gokafka.broker.feature.tiering.sweep;

import io.gokafka.api.objects.ObjectStoreException;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.ResumeTierDeletion;
import io.gokafka.broker.feature.tiering.store.Problems;
import io.gokafka.broker.feature.tiering.store.TierStore;
import io.gokafka.broker.request.ClusterCaller;
import io.gokafka.broker.tier.TierLog;
import io.gokafka.broker.topic.Tiering;
import io.gokafka.common.time.Deadline;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Periodically sweeps the store while this broker is the metadata leader.
 *
 * <p>Threading: one worker calls {@link #pass}; the other methods are thread-safe.
 */
public final class SweepJob {
    private static final System.Logger LOG = System.getLogger(SweepJob.class.getName());

    /** The pause grows by this much per listing request, which limits the cost of a large store. */
    private static final Duration PAUSE_FOR_A_LIST = Duration.ofSeconds(1);

    /** A new leader sweeps soon, once the partitions have leaders, to find out whether an operator is needed. */
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(20);

    private static final Duration RECHECK = Duration.ofMinutes(1);

    /** Stands for all partitions in a problem report. */
    private static final TierLog WHOLE_STORE = new TierLog(new UUID(0, 0), 0);

    private final ClusterCaller cluster;
    private final TierStore store;
    private final Problems problems;
    private final Duration interval;
    private final ReentrantLock lock = new ReentrantLock(true);
    private long term = -1;
    private volatile Deadline nextSweep = Deadline.in(Duration.ZERO);
    private volatile int heldPartitions;
    private volatile Losses losses = new Losses();
    private Deadline nextRecheck = Deadline.in(Duration.ZERO);

    /** Creates the job without starting it. */
    public SweepJob(ClusterCaller cluster, TierStore store, Problems problems, Duration interval) {
        this.cluster = cluster;
        this.store = store;
        this.problems = problems;
        this.interval = interval;
    }

    /** The number of partitions whose deletions the last sweep left to an operator; 0 unless this broker is the metadata leader. */
    public int heldPartitions() {
        return cluster.leads() ? heldPartitions : 0;
    }

    /** The missing objects; none unless this broker is the metadata leader. */
    public Losses losses() {
        return cluster.leads() ? losses : new Losses();
    }

    /** Sweeps if a sweep is due. */
    public void pass() throws InterruptedException {
        long now = cluster.term();
        if (!cluster.leads()) {
            return;
        }
        if (now != term) {
            term = now;
            losses = new Losses();
            nextRecheck = Deadline.in(Duration.ZERO);
            nextSweep = Deadline.in(Duration.ofNanos(Math.min(interval.toNanos(), FIRST_PAUSE.toNanos())));
        }
        lock.lockInterruptibly();
        try {
            if (nextSweep.passed()) {
                sweep(new Sweep(cluster, store, problems, losses, now));
            } else if (losses.stopsWork() && nextRecheck.passed()) {
                recheck(new Sweep(cluster, store, problems, losses, now));
            }
        } finally {
            lock.unlock();
        }
    }

    private void recheck(Sweep sweep) throws InterruptedException {
        try {
            sweep.recheck();
        } catch (RequestException e) {
            LOG.log(Level.DEBUG, "Skipping the check for missing objects: {0}", e.getMessage());
        }
        nextRecheck = Deadline.in(RECHECK.plus(PAUSE_FOR_A_LIST.multipliedBy(sweep.lists())));
    }

    private void sweep(Sweep sweep) throws InterruptedException {
        long missing = losses.objects();
        try {
            int held = sweep.delete();
            if (held > heldPartitions) {
                LOG.log(Level.WARNING, heldSentence(held));
            }
            heldPartitions = held;
            if (losses.objects() > missing) {
                losses.attention("").forEach(sentence -> LOG.log(Level.ERROR, "{0}", sentence));
            }
            problems.succeeded(Problems.Work.DELETION, WHOLE_STORE, "");
        } catch (ObjectStoreException e) {
            if (store.shared().problem().isEmpty()
                    && cluster.image().topics().values().stream().anyMatch(topic -> Tiering.isOnIn(topic.configs()))) {
                problems.failed(Problems.Work.DELETION, WHOLE_STORE, "", String.valueOf(e.getMessage()));
            }
        } catch (RequestException e) {
            LOG.log(Level.DEBUG, "Postponing cleanup of tiered objects: {0}", e.getMessage());
        }
        nextSweep = Deadline.in(Duration.ofNanos(Math.max(
                interval.toNanos(), PAUSE_FOR_A_LIST.multipliedBy(sweep.lists()).toNanos())));
    }

    /** The warning, for both the log and the status, that partitions are keeping their unlisted objects after a recovery. */
    public static String heldSentence(int partitions) {
        return "Deletion of tiered objects is suspended for " + partitions
                + (partitions == 1 ? " partition" : " partitions")
                + " because of a recovery or a second copy of the cluster. The objects may contain records that the logs have lost. Run 'gokafka tiering resume-deletion' once you no longer need those records.";
    }

    /** See {@link ResumeTierDeletion}. Call on the metadata leader. Blocks, and can also throw {@link ObjectStoreException}. */
    public ResumeTierDeletion.Result resume() throws InterruptedException {
        lock.lockInterruptibly();
        try {
            ResumeTierDeletion.Result result = new Sweep(cluster, store, problems, losses, cluster.term()).agree();
            heldPartitions = 0;
            nextSweep = Deadline.in(Duration.ZERO);
            return result;
        } finally {
            lock.unlock();
        }
    }
}
