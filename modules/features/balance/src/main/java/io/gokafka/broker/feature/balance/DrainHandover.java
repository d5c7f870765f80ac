package io.gokafka.broker.feature.balance;

import io.gokafka.api.BrokerId;
import io.gokafka.api.BrokerInfo;
import io.gokafka.api.consensus.GroupStatus;
import io.gokafka.broker.feature.balance.metadata.BalanceImage;
import io.gokafka.broker.hosting.ChangePace;
import io.gokafka.broker.partition.ReplicaAccess;
import io.gokafka.broker.request.Kernel;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * While this broker is drained, hands over what it leads: the partitions, and the metadata. The kernel makes another voter the preferred
 * leader, so leadership does not return before the drain ends.
 *
 * <p>Threading: one worker calls {@link #pass}.
 */
final class DrainHandover {
    /** A follower that is further behind would hold up the writes while it catches up. */
    private static final int MOST_ENTRIES_BEHIND = 256;

    private final Kernel kernel;

    /** The replicas whose handover is queued or running. */
    private final Set<ReplicaAccess> pending = ConcurrentHashMap.newKeySet();

    DrainHandover(Kernel kernel) {
        this.kernel = kernel;
    }

    /** A transfer that fails is tried again in the next pass. */
    void pass() {
        Set<BrokerId> takers = takers();
        if (takers.isEmpty()) {
            return;
        }
        List<ReplicaAccess> led = Stream.concat(
                        Stream.of(kernel.metadata().replica()),
                        kernel.hosted().all().stream().map(partition -> partition.replica()))
                .filter(ReplicaAccess::isLeader)
                .toList();
        for (ReplicaAccess replica : led) {
            if (successorOf(replica, takers).isPresent() && pending.add(replica)) {
                var _ = kernel.hosted()
                        .pace()
                        .submit(ChangePace.Kind.HANDOVER, () -> handOver(replica))
                        .whenComplete((_, _) -> pending.remove(replica));
            }
        }
    }

    /** The drain may have ended while the handover was queued. */
    private CompletableFuture<Void> handOver(ReplicaAccess replica) {
        return successorOf(replica, takers())
                .map(replica::transferLeadership)
                .orElseGet(() -> CompletableFuture.completedFuture(null));
    }

    /** None unless this broker is drained. */
    private Set<BrokerId> takers() {
        Set<BrokerId> drained = BalanceImage.of(kernel.metadata().image()).drained();
        if (!drained.contains(kernel.self())) {
            return Set.of();
        }
        return kernel.directory().brokers().stream()
                .filter(broker -> broker.alive() && !drained.contains(broker.id()))
                .map(BrokerInfo::id)
                .collect(Collectors.toSet());
    }

    private Optional<BrokerId> successorOf(ReplicaAccess replica, Set<BrokerId> takers) {
        return replica.status().flatMap(status -> successor(status, kernel.self(), takers));
    }

    /** The most preferred voter that keeps up. None while this broker is still the preferred leader, because leadership would return. Pure. */
    static Optional<BrokerId> successor(GroupStatus status, BrokerId self, Set<BrokerId> takers) {
        if (status.voters().indexOf(self) == 0) {
            return Optional.empty();
        }
        return status.voters().stream()
                .filter(takers::contains)
                .filter(voter -> {
                    long match = status.matchIndex().getOrDefault(voter, 0L);
                    return match > 0 && status.commitIndex() - match <= MOST_ENTRIES_BEHIND;
                })
                .findFirst();
    }
}
