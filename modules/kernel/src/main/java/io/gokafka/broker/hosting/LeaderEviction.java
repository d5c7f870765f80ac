package io.gokafka.broker.hosting;

import io.gokafka.api.BrokerId;
import io.gokafka.api.consensus.ClusterHealth;
import io.gokafka.api.consensus.Consensus;
import io.gokafka.api.consensus.GroupStatus;
import io.gokafka.broker.metadata.ClusterMetadata;
import io.gokafka.broker.partition.HandoverGate;
import io.gokafka.broker.partition.HostedPartition;
import io.gokafka.broker.partition.Replica;
import io.gokafka.broker.thread.Worker;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Keeps leadership off drained and suspect brokers: hands over what this broker should not lead, and hands nothing back to such a broker.
 *
 * <p>Threading: one worker looks at the replicas. A drain's handovers begin on the threads of the {@link ChangePace}.
 */
public final class LeaderEviction implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final BrokerId self;
    private final ClusterMetadata metadata;
    private final HostedPartitions hosted;
    private final Consensus consensus;
    private final boolean avoidsSuspects;
    private final Worker worker = Worker.of("leader-eviction", INTERVAL, this::pass);

    /** The replicas whose handover is queued or running. */
    private final Set<Replica> pending = ConcurrentHashMap.newKeySet();

    private boolean wasAnyUnfit;

    /** Starts the worker. */
    public LeaderEviction(
            BrokerId self,
            ClusterMetadata metadata,
            HostedPartitions hosted,
            Consensus consensus,
            boolean avoidsSuspects) {
        this.self = self;
        this.metadata = metadata;
        this.hosted = hosted;
        this.consensus = consensus;
        this.avoidsSuspects = avoidsSuspects;
        consensus.onReachableChange(_ -> worker.wake());
        worker.begin();
    }

    /** Looks at no partition while all brokers are fit. A failed handover is tried again in the next pass. */
    private void pass() {
        var _ = evict(List.of(metadata.replica()), this::forMetadata);
        if (wasAnyUnfit || !forPartitions().unfit().isEmpty()) {
            wasAnyUnfit =
                    evict(hosted.all().stream().map(HostedPartition::replica).toList(), this::forPartitions);
        }
    }

    /** Returns whether any broker is unfit. */
    private boolean evict(List<Replica> replicas, Supplier<LeaderFitness> fitness) {
        LeaderFitness now = fitness.get();
        Set<BrokerId> unfit = now.unfit();
        for (Replica replica : replicas) {
            replica.handNothingBackTo(unfit);
            if (unfit.contains(self) && successor(replica, now).isPresent() && pending.add(replica)) {
                // Clients wait for a suspect already, so only a drain keeps the pace, and waits for a backup.
                CompletableFuture<Void> handover = now.drained().contains(self)
                        ? hosted.pace()
                                .submit(
                                        ChangePace.Kind.HANDOVER,
                                        () -> handOver(replica, fitness.get(), HandoverGate.LONGEST_WAIT))
                        : handOver(replica, now, Duration.ZERO);
                var _ = handover.whenComplete((_, _) -> pending.remove(replica));
            }
        }
        return !unfit.isEmpty();
    }

    /** The reason may have ended while the handover was queued. */
    private CompletableFuture<Void> handOver(Replica replica, LeaderFitness fitness, Duration wait) {
        return successor(replica, fitness)
                .map(successor -> replica.handOver(successor, wait))
                .orElseGet(() -> CompletableFuture.completedFuture(null));
    }

    private Optional<BrokerId> successor(Replica replica, LeaderFitness fitness) {
        return replica.status()
                .filter(GroupStatus::isLeader)
                .flatMap(status -> fitness.successor(
                        status, self, voter -> consensus.reachable().contains(voter) && replica.hasFreeSpace(voter)));
    }

    private LeaderFitness forMetadata() {
        return LeaderFitness.ofMetadata(drained(), health());
    }

    private LeaderFitness forPartitions() {
        return LeaderFitness.ofPartitions(drained(), health());
    }

    private Set<BrokerId> drained() {
        return metadata.image().outOfService().drained();
    }

    private ClusterHealth health() {
        return avoidsSuspects ? consensus.health() : ClusterHealth.WELL;
    }

    @Override
    public void close() {
        worker.close();
    }
}
