package io.gokafka.broker.hosting;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.DescribeReplicas.MoveVoters;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;

/**
 * Tracks the replicas across the cluster that are offline or out of sync even though their brokers may be reachable. It combines this
 * broker's state with the other brokers' reports. A broker that sends no reports counts as
 * healthy.
 *
 * <p>Threading: thread-safe. {@link ReplicaWatch} keeps it up to date.
 */
public final class ReplicaReports {
    /** The reason given for a replica that is running but is missing committed records. */
    public static final String BEHIND = "it has not caught up with the leader";

    /** A term in which another broker has lost leadership, and when this broker first learned of it. */
    private record End(long term, long heardAt) {}

    private final Absences absences;
    private final LongSupplier nanoTime;
    private final Map<BrokerId, Map<PartitionKey, End>> endsOfOthers = new ConcurrentHashMap<>();
    private final Map<PartitionKey, Set<BrokerId>> behind = new ConcurrentHashMap<>();
    private final Map<PartitionKey, Long> ended = new ConcurrentHashMap<>();
    private final Map<PartitionKey, MoveVoters> moves = new ConcurrentHashMap<>();
    private final Map<BrokerId, ReplicaReport> others = new ConcurrentHashMap<>();
    private final AtomicLong changes = new AtomicLong();
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    /** Starts above any version from before a restart, because the version grows more slowly than the millisecond clock. */
    private long version = System.currentTimeMillis();

    private boolean closed;

    ReplicaReports(Absences absences, LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.absences = absences;
        absences.onChange(this::change);
    }

    /** A number that grows whenever this broker's report or another broker's report changes. */
    public long changes() {
        return changes.get();
    }

    private void change() {
        changes.incrementAndGet();
        lock.lock();
        try {
            version++;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /**
     * Why a replica is offline or out of sync; empty if no reason is known.
     *
     * @param self this broker
     * @param replica the broker that hosts the replica, which is reachable
     * @param leader the partition's current or last leader, if known; the leader decides which followers are lagging
     */
    public Optional<String> reason(BrokerId self, PartitionKey partition, BrokerId replica, Optional<BrokerId> leader) {
        Optional<String> own = replica.equals(self)
                ? absences.find(partition).filter(Absence::isMissing).map(Absence::reason)
                : told(replica, partition, replica);
        return own.isPresent() ? own : leader.flatMap(judge -> judged(self, judge, partition, replica));
    }

    private Optional<String> judged(BrokerId self, BrokerId leader, PartitionKey partition, BrokerId replica) {
        if (!leader.equals(self)) {
            return told(leader, partition, replica);
        }
        return behind.getOrDefault(partition, Set.of()).contains(replica) ? Optional.of(BEHIND) : Optional.empty();
    }

    private Optional<String> told(BrokerId by, PartitionKey partition, BrokerId replica) {
        return Optional.ofNullable(others.get(by)).flatMap(report -> report.reason(partition, replica));
    }

    /** Whether another broker has reported losing leadership of a partition in a term. A stale report never hides a later term. */
    public boolean hasEnded(PartitionKey partition, BrokerId leader, long term) {
        return sinceEnd(partition, leader, term).isPresent();
    }

    /** How long {@link #hasEnded} has been true. */
    public Optional<Duration> sinceEnd(PartitionKey partition, BrokerId leader, long term) {
        End end = endsOfOthers.getOrDefault(leader, Map.of()).get(partition);
        return end == null || end.term() < term
                ? Optional.empty()
                : Optional.of(Duration.ofNanos(nanoTime.getAsLong() - end.heardAt()));
    }

    /**
     * The voters of a partition under reassignment, as reported by its leader on another broker. A report from an earlier term may belong
     * to an earlier reassignment.
     */
    public Optional<List<BrokerId>> votersOfMove(PartitionKey partition, ClusterImage.Leader leader) {
        return Optional.ofNullable(others.get(leader.broker()))
                .map(report -> report.moves().get(partition))
                .filter(move -> move.term() >= leader.term())
                .map(MoveVoters::voters);
    }

    /** Waits until this broker's report differs from version {@code known} or the timeout expires, and returns the report. */
    public ReplicaReport await(BrokerId self, long known, Duration atMost) throws InterruptedException {
        long nanos = atMost.toNanos();
        long now;
        lock.lockInterruptibly();
        try {
            while (version == known && nanos > 0 && !closed) {
                nanos = changed.awaitNanos(nanos);
            }
            now = version;
        } finally {
            lock.unlock();
        }
        return own(self, now);
    }

    /** Builds this broker's report. A concurrent change raises the version, and so is reported next time. */
    private ReplicaReport own(BrokerId self, long now) {
        Map<PartitionKey, Map<BrokerId, String>> missing = new HashMap<>();
        absences.all().forEach((key, absence) -> {
            if (absence.isMissing()) {
                missing.computeIfAbsent(key, k -> new HashMap<>()).put(self, absence.reason());
            }
        });
        behind.forEach((key, followers) -> followers.forEach(
                follower -> missing.computeIfAbsent(key, k -> new HashMap<>()).put(follower, BEHIND)));
        return new ReplicaReport(now, missing, ended, moves);
    }

    /** Sets the lagging followers of a partition; empty when this broker does not lead the partition. */
    void areBehind(PartitionKey partition, Set<BrokerId> followers) {
        Set<BrokerId> before = followers.isEmpty() ? behind.remove(partition) : behind.put(partition, followers);
        if (!followers.equals(before == null ? Set.of() : before)) {
            change();
        }
    }

    /** Sets the term that this broker no longer leads, while no later leader is known. An empty term clears the entry. */
    void ended(PartitionKey partition, Optional<Long> term) {
        Long before = term.isPresent() ? ended.put(partition, term.get()) : ended.remove(partition);
        if (!term.equals(Optional.ofNullable(before))) {
            change();
        }
    }

    /** Sets the voters of a moving partition that this broker leads. Empty clears the entry. */
    void moved(PartitionKey partition, Optional<MoveVoters> voters) {
        MoveVoters before = voters.isPresent() ? moves.put(partition, voters.get()) : moves.remove(partition);
        if (!voters.equals(Optional.ofNullable(before))) {
            change();
        }
    }

    /** Stores another broker's report. */
    void told(BrokerId by, ReplicaReport report) {
        noteEnds(by, report);
        ReplicaReport before = others.put(by, report);
        if (before == null || before.version() != report.version()) {
            changes.incrementAndGet();
        }
    }

    private void noteEnds(BrokerId by, ReplicaReport report) {
        Map<PartitionKey, End> before = endsOfOthers.getOrDefault(by, Map.of());
        Map<PartitionKey, End> ends = new HashMap<>();
        report.ended().forEach((key, term) -> {
            End known = before.get(key);
            ends.put(key, known != null && known.term() == term ? known : new End(term, nanoTime.getAsLong()));
        });
        endsOfOthers.put(by, ends);
    }

    /** Drops another broker's report. */
    void isSilent(BrokerId broker) {
        others.remove(broker);
        endsOfOthers.remove(broker);
        changes.incrementAndGet();
    }

    /** Ends all waits. */
    void close() {
        lock.lock();
        try {
            closed = true;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }
}
