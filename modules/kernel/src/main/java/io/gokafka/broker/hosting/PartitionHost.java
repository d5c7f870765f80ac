package io.gokafka.broker.hosting;

import io.gokafka.api.BrokerId;
import io.gokafka.api.LogId;
import io.gokafka.api.TopicNames;
import io.gokafka.api.consensus.Consensus;
import io.gokafka.api.storage.Storage;
import io.gokafka.broker.hosting.PartitionJobs.Urgency;
import io.gokafka.broker.hosting.ReplicaFaults.Remedy;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.broker.metadata.IndexedImage;
import io.gokafka.broker.metadata.control.ClusterMetadata;
import io.gokafka.broker.partition.HostedPartition;
import io.gokafka.broker.partition.Partition;
import io.gokafka.broker.partition.replica.FreeSpace;
import io.gokafka.broker.peer.PartitionLeaders;
import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.broker.thread.Loop;
import io.gokafka.broker.thread.Worker;
import io.gokafka.broker.topic.TopicConfig;
import io.gokafka.common.file.Shortage;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.BooleanSupplier;

/**
 * Reconciles this broker's replicas with the metadata. Opens assigned replicas, deletes unassigned ones, and reopens those stopped by a
 * resource shortage, such as a full disk. For partitions that this broker leads, it also changes the group's voters to match the metadata.
 *
 * <p>Threading: a single worker makes all decisions and owns the state behind them. Slow work runs in {@link PartitionJobs}, and the worker
 * skips a partition until its job has finished. It checks changed partitions immediately, and unsettled ones every two seconds
 * ({@link Agenda}).
 */
public final class PartitionHost implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(PartitionHost.class.getName());
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    /** How long background opening is throttled after a request starts waiting for a partition. */
    private static final Duration YIELD_TIME = Duration.ofSeconds(1);

    /** How long to wait for a new partition's first leader. Longer than an election takes on busy brokers. */
    private static final Duration FIRST_LEADER = Duration.ofSeconds(5);

    private final BrokerId self;
    private final ClusterMetadata metadata;
    private final Storage storage;
    private final PartitionFactory factory;
    private final HostedPartitions hosted;
    private final Repairs repairs;
    private final GroupTies ties;
    private final Successors successors;
    private final ReplicaFaults faults;
    private final PartitionOpening opening;
    private final Agenda agenda = new Agenda();
    private final VotersAlignment voters;
    private final Map<PartitionKey, Map<String, String>> configured = new HashMap<>();
    private final PartitionJobs jobs;
    private final Releases releases;
    private final Creations creations = new Creations(FIRST_LEADER);

    /** Removals share this lock, and so their fsyncs. Deleting an orphan excludes them, because it may concern the same log. */
    private final ReadWriteLock deletion = new ReentrantReadWriteLock();

    private final AtomicBoolean looksAtAll = new AtomicBoolean();
    private long lookedAtAll = System.nanoTime();

    /** When a request last started waiting for a partition, as a {@link System#nanoTime} value. */
    private volatile long askedAt = System.nanoTime() - YIELD_TIME.toNanos();

    private final Worker worker;

    /**
     * Starts the worker, which applies the current metadata immediately.
     *
     * @param repairs repairs the broker's corrupt logs
     * @param freeSpace determines whether replicas stopped by a full disk can resume
     * @param driver runs the worker and its jobs
     */
    public PartitionHost(
            BrokerId self,
            ClusterMetadata metadata,
            Consensus consensus,
            Storage storage,
            PartitionFactory factory,
            HostedPartitions hosted,
            Repairs repairs,
            FreeSpace freeSpace,
            PartitionLeaders leaders,
            LeaderTransfers transfers,
            Loop.Driver driver) {
        this.self = self;
        this.metadata = metadata;
        this.storage = storage;
        this.factory = factory;
        this.hosted = hosted;
        this.repairs = repairs;
        this.ties = new GroupTies(self, storage.list());
        this.voters = new VotersAlignment(self, hosted.pace(), transfers, consensus::reachable, this::changed);
        this.successors = new Successors(self, leaders, this::changed, driver);
        this.faults = new ReplicaFaults(self, metadata, ties, successors, repairs, freeSpace, hosted.absences());
        this.opening =
                new PartitionOpening(metadata, consensus, factory, hosted, transfers, this::stopped, agenda::touch);
        this.worker = Worker.of("partition-host", INTERVAL, this::pass);
        this.jobs = new PartitionJobs(this::maxJobs, worker::wake);
        this.releases = new Releases(self, leaders, this::changed, driver);
        hosted.arrivals().onAsked(this::prefer);
        driver.drive(jobs);
        driver.drive(worker);
        metadata.onChange(image -> wake());
    }

    private void prefer(PartitionKey key) {
        askedAt = System.nanoTime();
        jobs.prefer(key);
    }

    private int maxJobs(boolean areAwaited) {
        boolean shouldYield = !areAwaited && shouldYield();
        return Math.max(PartitionJobs.max(shouldYield), shouldYield ? 0 : creations.jobs());
    }

    /**
     * Whether opening partitions that nobody is waiting for would delay more urgent work: either the metadata has not caught up since the
     * broker started, or a request has just started waiting for a partition.
     */
    private boolean shouldYield() {
        return !metadata.isFreshSinceStart() || System.nanoTime() - askedAt < YIELD_TIME.toNanos();
    }

    /** Whether every partition that the known metadata assigns to this broker is open. */
    public boolean hasAll() {
        for (ClusterImage.Topic topic : metadata.image().topics().values()) {
            for (int p = 0; p < topic.partitionCount(); p++) {
                if (topic.replicas(p).contains(self)
                        && hosted.find(new PartitionKey(topic.id(), p)).isEmpty()) {
                    return false;
                }
            }
        }
        return true;
    }

    /** Requests a pass over all partitions that do not match the metadata yet. */
    public void wake() {
        looksAtAll.set(true);
        worker.wake();
    }

    private void changed(PartitionKey key) {
        agenda.touch(key);
        worker.wake();
    }

    /** A resource shortage does not wake the worker, so the replica is only retried at the regular interval. */
    private void stopped(PartitionKey key, Throwable fault) {
        agenda.touch(key);
        if (!Shortage.isCauseOf(fault)) {
            worker.wake();
        }
    }

    /** The logs that belong to no partition in the metadata. Call this only with current metadata. */
    private List<LogId> orphans() {
        // List the logs before the topics, so that the log of a topic created in between is not mistaken for an orphan.
        Set<LogId> stored = new HashSet<>(storage.list());
        stored.addAll(storage.keptAside().keySet());
        Set<LogId> known = new HashSet<>(Set.of(LogId.CLUSTER));
        hosted.all().forEach(partition -> known.add(partition.replica().id()));
        metadata.image().topics().values().forEach(topic -> {
            for (int p = 0; p < topic.partitionCount(); p++) {
                known.add(ClusterImage.logId(topic, p));
            }
        });
        return stored.stream().filter(id -> !known.contains(id)).sorted().toList();
    }

    /** Deletes the logs of topics whose deletion the metadata has recorded, and returns the other {@link #orphans}. */
    public List<LogId> deleteOrphans() {
        List<LogId> kept = new ArrayList<>();
        for (LogId orphan : orphans()) {
            if (metadata.image().isOfDeletedTopic(orphan)) {
                deleteOrphan(orphan);
            } else {
                kept.add(orphan);
            }
        }
        return kept;
    }

    void deleteOrphan(LogId id) {
        deletion.writeLock().lock();
        try {
            if (!jobs.isInUse(id)) { // a job that starts later finds that the topic is gone
                LOG.log(Level.INFO, "Deleting log {0} because its topic no longer exists", id);
                storage.delete(id);
            }
        } finally {
            deletion.writeLock().unlock();
        }
    }

    private void pass() throws InterruptedException {
        boolean isOfNow = metadata.isFreshSinceStart(); // read before the image
        IndexedImage latest = metadata.latest();
        ClusterImage image = latest.image();
        jobs.settle();
        long now = System.nanoTime();
        boolean all = looksAtAll.getAndSet(false) || now - lookedAtAll >= INTERVAL.toNanos();
        lookedAtAll = all ? now : lookedAtAll;
        for (PartitionKey key : agenda.next(image, all)) {
            if (!isPlaced(image, key)) {
                agenda.again(key);
            }
        }
        hosted.placed(latest.index());
        if (isOfNow) {
            hosted.lookedAt();
        }
        creations.restAfterPass();
    }

    /** Catches failures, so that one partition does not keep the others from being checked. */
    private boolean isPlaced(ClusterImage image, PartitionKey key) {
        try {
            return jobs.isBusy(key) || place(image, key); // rechecked when the job finishes
        } catch (RuntimeException e) {
            LOG.log(Level.WARNING, "Failed to update partition " + key + ", will retry: " + e, e);
            return false;
        }
    }

    /** Brings one partition in line with the metadata. Returns whether the partition needs no further check until something changes. */
    private boolean place(ClusterImage image, PartitionKey key) {
        ClusterImage.Topic topic = image.topic(key.topic()).orElse(null);
        HostedPartition partition = hosted.find(key).orElse(null);
        if (topic == null) {
            faults.forget(key);
            return partition == null
                    || remove(key, partition, () -> image.deletedTopics().contains(key.topic()));
        }
        List<BrokerId> replicas = topic.replicas(key.partition());
        if (partition == null) {
            boolean isWanted = replicas.contains(self) || ties.mayBind(image, topic, key.partition());
            return !isWanted || faults.isBroken(key) || open(topic, key, Optional.empty(), () -> mayBeNew(key));
        }
        if (image.leaders().containsKey(key)) {
            partition.replica().begun();
        }
        // A backup may still read a replica that was moved away.
        if (replicas.contains(self) || (partition instanceof Partition log && log.isKeptByPin())) {
            releases.forget(key);
        } else if (metadata.isFreshSinceStart()
                && (GroupTies.areCut(partition.replica()) || releases.isReleased(key))) {
            return remove(key, partition, () -> releases.isConfirmed(key));
        }
        Optional<Throwable> fault = partition.replica().fault();
        if (fault.isPresent()) {
            return faults.isBroken(key) || recover(topic, key, partition, fault.get());
        }
        boolean isDormant = partition instanceof DormantPartition;
        if (isDormant && image.level().includes(FeatureLevel.BASE)) {
            return open(topic, key, Optional.of(partition), () -> mayBeNew(key));
        }
        configure(key, partition, topic);
        return voters.align(key, partition.replica(), replicas, image.outOfService())
                && replicas.contains(self)
                && !isDormant;
    }

    /**
     * Whether the group may be new: no leader was ever reported. Metadata from before the broker's start cannot tell, because a leader may have been
     * elected since, and the broker may have lost its logs.
     */
    private boolean mayBeNew(PartitionKey key) {
        return !faults.isLost(key)
                && metadata.isFreshSinceStart()
                && !metadata.image().leaders().containsKey(key);
    }

    /** Queues a job that opens a replica, first closing the stopped one if there is one. Returns false, since the job has not finished. */
    private boolean open(
            ClusterImage.Topic topic, PartitionKey key, Optional<HostedPartition> stopped, BooleanSupplier mayBeNew) {
        boolean isStored = ties.isStored(ClusterImage.logId(topic, key.partition()));
        faults.opening(key, isStored);
        // No client waits for replicas added by a reassignment, so they are created a few at a time.
        if (!isStored
                && stopped.isEmpty()
                && !topic.placements().get(key.partition()).isMoving()) {
            creations.queued(key);
        }
        Runnable job = () -> {
            CountDownLatch led = opening.open(topic, key, mayBeNew);
            if (!shouldYield()) {
                creations.pace(key, led);
            }
        };
        work(topic, key, stopped, job, false);
        return false;
    }

    /** Quarantines the log and opens an empty one. This replica loses acknowledged records, so it must not assume that the group is new. */
    private boolean openAnew(
            ClusterImage.Topic topic, PartitionKey key, Optional<HostedPartition> stopped, Throwable damage) {
        faults.markLost(key, damage);
        Runnable job = () -> {
            repairs.setAside(ClusterImage.logId(topic, key.partition()), damage);
            opening.open(topic, key, () -> false);
        };
        work(topic, key, stopped, job, true);
        return false;
    }

    /** Queues a job that closes the stopped replica, if there is one, and then opens the new replica. */
    private void work(
            ClusterImage.Topic topic,
            PartitionKey key,
            Optional<HostedPartition> stopped,
            Runnable job,
            boolean isAnew) {
        stopped.ifPresent(partition -> forget(key, partition));
        boolean first = TopicNames.isInternal(topic.name()) || hosted.arrivals().areAwaited(key);
        Runnable whole = () -> {
            stopped.ifPresent(PartitionOpening::closeFailed);
            job.run();
        };
        jobs.add(
                key,
                ClusterImage.logId(topic, key.partition()),
                first ? Urgency.AWAITED : Urgency.NORMAL,
                whole,
                failure -> opened(topic, key, failure, isAnew));
    }

    private void opened(
            ClusterImage.Topic topic, PartitionKey key, Optional<RuntimeException> failure, boolean isAnew) {
        creations.ended(key);
        if (failure.isPresent()) {
            if (faults.afterOpening(topic, key, failure.get(), isAnew) == Remedy.BEGIN_ANEW) {
                openAnew(topic, key, Optional.empty(), failure.get());
            }
            hosted.arrivals().arrived(key); // wakes requests waiting for the partition
            agenda.again(key);
        } else {
            configured.remove(key); // the defaults may have changed while the partition was opened
            hosted.configured(key, factory.configOf(topic));
            ties.opened(ClusterImage.logId(topic, key.partition()));
            faults.clear(key);
            agenda.touch(key);
        }
    }

    /** Handles a replica that was stopped by log corruption, a resource shortage or a permanent fault. */
    private boolean recover(ClusterImage.Topic topic, PartitionKey key, HostedPartition stopped, Throwable fault) {
        long lastTerm = stopped.replica().log().bounds().lastTerm();
        return switch (faults.afterFault(topic, key, fault, lastTerm)) {
            case WAIT -> false;
            case NONE -> true;
            case BEGIN_ANEW -> openAnew(topic, key, Optional.of(stopped), fault);
            case OPEN -> {
                LOG.log(Level.INFO, "Reopening {0} after a resource shortage", stopped.name());
                yield open(topic, key, Optional.of(stopped), () -> mayBeNew(key));
            }
        };
    }

    private void forget(PartitionKey key, HostedPartition stopped) {
        ties.closed(stopped.replica().id());
        hosted.remove(key);
        configured.remove(key);
    }

    /** Applies changed topic settings without a restart. */
    private void configure(PartitionKey key, HostedPartition partition, ClusterImage.Topic topic) {
        Map<String, String> configs = metadata.image().configsOf(topic, self);
        if (configs.equals(configured.put(key, configs))) {
            return;
        }
        try {
            TopicConfig config = factory.configOf(topic);
            partition.reconfigure(config);
            hosted.configured(key, config);
        } catch (RuntimeException e) {
            LOG.log(Level.ERROR, "Partition " + partition.name() + " keeps its previous settings: " + e, e);
        }
    }

    /**
     * Removes a replica from this broker.
     *
     * @param isProven whether the log may be deleted, evaluated after the replica is closed. If not, the log is kept and checked again
     */
    private boolean remove(PartitionKey key, HostedPartition partition, BooleanSupplier isProven) {
        faults.forget(key);
        releases.forget(key);
        hosted.remove(key);
        configured.remove(key);
        LogId log = partition.replica().id();
        AtomicBoolean isDeleted = new AtomicBoolean();
        jobs.add(key, log, Urgency.BACKGROUND, () -> isDeleted.set(delete(partition, isProven)), failure -> {
            failure.ifPresent(e -> LOG.log(
                    Level.WARNING, "Cannot delete the log of " + partition.name() + " yet: " + e.getMessage(), e));
            if (!isDeleted.get()) {
                ties.closed(log);
            }
            agenda.again(key);
        });
        return true;
    }

    private boolean delete(HostedPartition partition, BooleanSupplier isProven) {
        PartitionOpening.closeFailed(partition); // may fail on a full disk, which the deletion relieves
        if (!isProven.getAsBoolean()) {
            return false;
        }
        deletion.readLock().lock();
        try {
            storage.delete(partition.replica().id());
        } finally {
            deletion.readLock().unlock();
        }
        LOG.log(Level.INFO, "Removed the replica of {0}", partition.name());
        return true;
    }

    /** Stops changing anything; the partitions stay open. */
    @Override
    public void close() {
        worker.close();
        hosted.pace().close();
        releases.close();
        successors.close();
        jobs.close();
    }
}
