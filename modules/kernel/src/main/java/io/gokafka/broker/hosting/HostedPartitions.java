package io.gokafka.broker.hosting;

import io.gokafka.api.TopicPartition;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.broker.partition.HostedPartition;
import io.gokafka.broker.partition.Partition;
import io.gokafka.broker.topic.TopicConfig;
import io.gokafka.broker.topic.TopicConfig.Compaction;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * The partitions that have a replica on this broker, and which of them are offline.
 *
 * <p>Threading: thread-safe; only the {@link PartitionHost} adds and removes partitions.
 */
public final class HostedPartitions implements LocalPartitions {
    private final Map<PartitionKey, HostedPartition> byKey = new ConcurrentHashMap<>();
    private final Map<TopicPartition, HostedPartition> byName = new ConcurrentHashMap<>();
    private final Map<PartitionKey, HostedPartition> internal = new ConcurrentHashMap<>();
    private final Map<PartitionKey, Compaction> compacted = new ConcurrentHashMap<>();
    private final Absences absences = new Absences();
    private final ReplicaReports reports;
    private final Map<PartitionKey, LeaderHistory> histories = new ConcurrentHashMap<>();
    private final Map<UUID, Long> closedUntil = new ConcurrentHashMap<>();
    private final LongSupplier nanos;
    private final Arrivals arrivals = new Arrivals();
    private final ChangedPartitions changedPartitions = new ChangedPartitions();

    private final ChangePace pace = new ChangePace();
    private volatile boolean lookedAt;
    private volatile long placedIndex;

    /** Uses the system's monotonic clock. */
    public HostedPartitions() {
        this(System::nanoTime);
    }

    /** Uses the given monotonic clock. */
    public HostedPartitions(LongSupplier nanos) {
        this.nanos = nanos;
        this.reports = new ReplicaReports(absences, nanos);
    }

    /** The leaders that this broker's replica of a partition has seen; empty without a replica. */
    public Optional<LeaderHistory> leaderHistory(PartitionKey key) {
        return Optional.ofNullable(histories.get(key));
    }

    @Override
    public Optional<HostedPartition> find(String topic, int partition) {
        return Optional.ofNullable(byName.get(new TopicPartition(topic, partition)));
    }

    @Override
    public Collection<HostedPartition> all() {
        return byKey.values();
    }

    Set<PartitionKey> keys() {
        return byKey.keySet();
    }

    @Override
    public List<HostedPartition> ofInternalTopic(String topic) {
        return internal.values().stream()
                .filter(partition -> partition.name().topic().equals(topic))
                .toList();
    }

    @Override
    public Optional<HostedPartition> find(PartitionKey key) {
        return Optional.ofNullable(byKey.get(key));
    }

    /** Runs a partition's periodic maintenance. One caller at a time, because each run depends on the decisions of the previous one. */
    static void maintain(Partition partition) {
        synchronized (partition) {
            partition.maintain();
        }
    }

    /** The partitions of compacted topics, each with its compaction settings. */
    Map<PartitionKey, Compaction> compacted() {
        return compacted;
    }

    /** Records the current settings of a partition's topic. */
    void configured(PartitionKey key, TopicConfig config) {
        if (config.cleanup().compacts()) {
            compacted.put(key, config.compaction());
        } else {
            compacted.remove(key);
        }
    }

    /** Keeps clients from a topic that is about to be deleted. */
    public void closeToClients(UUID topic, Duration duration) {
        long now = nanos.getAsLong();
        closedUntil.values().removeIf(deadline -> now - deadline >= 0);
        closedUntil.put(topic, now + duration.toNanos());
    }

    /** Whether {@link #closeToClients} is in effect for a topic; cheap. */
    public boolean isClosedToClients(UUID topic) {
        Long deadline = closedUntil.get(topic);
        return deadline != null && nanos.getAsLong() - deadline < 0;
    }

    /** The partitions that are assigned to this broker but offline. */
    public Absences absences() {
        return absences;
    }

    @Override
    public ReplicaReports reports() {
        return reports;
    }

    @Override
    public ChangePace pace() {
        return pace;
    }

    /** The partitions whose replicas have changed. */
    ChangedPartitions changedPartitions() {
        return changedPartitions;
    }

    /**
     * Whether a partition that is not open may still be opened. Partitions open one by one at startup, and a resource shortage delays them.
     */
    public boolean mayCome(PartitionKey key) {
        return !lookedAt || absences.find(key).filter(Absence::willCome).isPresent();
    }

    /** Whether all partitions that are assigned to this broker are online. */
    public boolean areAllOpen() {
        return lookedAt && absences.isEmpty();
    }

    /**
     * Waits for partitions that are about to be opened, and moves them to the front of the queue. Returns once each has a leader or cannot
     * be opened, or when the timeout expires. Does not wait for partitions that are already open or not assigned to this broker.
     */
    public void await(Collection<PartitionKey> wanted, Duration atMost) throws InterruptedException {
        if (areAllOpen()) {
            return;
        }
        arrivals.await(wanted.stream().filter(this::isAwaited).toList(), this::isAwaited, atMost);
    }

    /** Like {@link #await(Collection, Duration)}, for one partition. */
    public void await(PartitionKey wanted, Duration atMost) throws InterruptedException {
        if (!areAllOpen()) {
            await(List.of(wanted), atMost);
        }
    }

    private boolean isAwaited(PartitionKey key) {
        HostedPartition open = byKey.get(key);
        return open == null
                ? mayCome(key)
                : absences.has(key)
                        && open.replica().fault().isEmpty()
                        && open.replica().role().leader().isEmpty();
    }

    Arrivals arrivals() {
        return arrivals;
    }

    /**
     * Records that the host has processed up-to-date metadata, so every assigned partition is now either open or has an {@link Absence}.
     */
    void lookedAt() {
        lookedAt = true;
    }

    /** The metadata index up to which the host has applied replica assignments and topic settings. */
    public long placedIndex() {
        return placedIndex;
    }

    void placed(long index) {
        placedIndex = index;
    }

    void add(PartitionKey key, HostedPartition partition) {
        LeaderHistory history = new LeaderHistory(nanos);
        partition
                .replica()
                .addRoleListener(
                        role -> history.onRole(role, partition.replica().isHandingOver()));
        histories.put(key, history);
        byKey.put(key, partition);
        byName.put(partition.name(), partition);
        if (!(partition instanceof Partition)) {
            internal.put(key, partition);
        }
    }

    void remove(PartitionKey key) {
        HostedPartition partition = byKey.remove(key);
        if (partition != null) {
            byName.remove(partition.name(), partition);
            internal.remove(key);
            histories.remove(key);
            compacted.remove(key);
        }
    }
}
