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
import java.util.concurrent.ConcurrentHashMap;

/**
 * The partitions of which this broker keeps a replica, and which of them do not work.
 *
 * <p>Threading: safe for use by several threads; the {@link PartitionHost} alone changes it.
 */
public final class HostedPartitions {
    private final Map<PartitionKey, HostedPartition> byKey = new ConcurrentHashMap<>();
    private final Map<TopicPartition, HostedPartition> byName = new ConcurrentHashMap<>();
    private final Map<PartitionKey, HostedPartition> internal = new ConcurrentHashMap<>();
    private final Map<PartitionKey, Compaction> compacted = new ConcurrentHashMap<>();
    private final Absences absences = new Absences();
    private final ReplicaReports reports = new ReplicaReports(absences);
    private final Arrivals arrivals = new Arrivals();
    private final Stirred stirred = new Stirred();

    private volatile boolean lookedAt;

    /** The partition of a topic by its name. */
    public Optional<HostedPartition> find(String topic, int partition) {
        return Optional.ofNullable(byName.get(new TopicPartition(topic, partition)));
    }

    /** All of them. */
    public Collection<HostedPartition> all() {
        return byKey.values();
    }

    Set<PartitionKey> keys() {
        return byKey.keySet();
    }

    /** The partitions of an internal topic. The cost does not grow with the number of other partitions. */
    public List<HostedPartition> ofInternalTopic(String topic) {
        return internal.values().stream()
                .filter(partition -> partition.name().topic().equals(topic))
                .toList();
    }

    /** The partition of a topic by its id. */
    public Optional<HostedPartition> find(PartitionKey key) {
        return Optional.ofNullable(byKey.get(key));
    }

    /** Has a partition do what is to be done now and then: one caller at a time, as each decides by what was decided before. */
    static void maintain(Partition partition) {
        synchronized (partition) {
            partition.maintain();
        }
    }

    /** The partitions of compacted topics, each with its settings for compaction. */
    Map<PartitionKey, Compaction> compacted() {
        return compacted;
    }

    /** The settings of a partition's topic from now on. */
    void configured(PartitionKey key, TopicConfig config) {
        if (config.cleanup().compacts()) {
            compacted.put(key, config.compaction());
        } else {
            compacted.remove(key);
        }
    }

    /** Which partitions do not work here that should. */
    public Absences absences() {
        return absences;
    }

    /** Which replicas do not take part, here and elsewhere. */
    public ReplicaReports reports() {
        return reports;
    }

    /** In which of them something has happened. */
    Stirred stirred() {
        return stirred;
    }

    /** Whether one that is not here will be: at a start they are opened one after the other, and what a shortage keeps closed is opened later. */
    public boolean mayCome(PartitionKey key) {
        return !lookedAt || absences.find(key).filter(Absence::willCome).isPresent();
    }

    /** Whether all partitions work that are to be here. */
    public boolean areAllOpen() {
        return lookedAt && absences.isEmpty();
    }

    /**
     * Waits for partitions that are about to be opened, which is done for them before others. Returns when each of them has a leader, cannot
     * be opened, or the time is up; at once when they are open, or not to be here.
     */
    public void await(Collection<PartitionKey> wanted, Duration atMost) throws InterruptedException {
        if (areAllOpen()) {
            return;
        }
        arrivals.await(wanted.stream().filter(this::isAwaited).toList(), this::isAwaited, atMost);
    }

    /** The same for one of them. */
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

    /** Of all that the metadata of now has, it is known whether they are here or will come. */
    void lookedAt() {
        lookedAt = true;
    }

    void add(PartitionKey key, HostedPartition partition) {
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
            compacted.remove(key);
        }
    }
}
