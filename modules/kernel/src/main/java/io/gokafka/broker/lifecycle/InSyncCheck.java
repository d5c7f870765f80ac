package io.gokafka.broker.lifecycle;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.BrokerReport.DiskState;
import io.gokafka.api.request.DescribeReplicas;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.hosting.Absence;
import io.gokafka.broker.hosting.HostedPartitions;
import io.gokafka.broker.hosting.ReplicaReports;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.broker.metadata.control.ClusterMetadata;
import io.gokafka.broker.partition.HostedPartition;
import io.gokafka.broker.partition.replica.Replica;
import io.gokafka.broker.peer.Peers;
import io.gokafka.broker.request.ClusterDirectory;
import io.gokafka.broker.request.KernelServices;
import io.gokafka.broker.request.MetadataBarrier;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/**
 * Finds this broker's out-of-sync replicas. As long as there are none, the cluster can rely on this broker when another one stops.
 *
 * <p>A replica has to prove that it has caught up. The leaders' reports alone are not enough, because a leader only reports a slow replica
 * after ten seconds.
 *
 * <p>What a broker knows is outdated after a pause or a network partition, and its own clocks need not show that. So before it reports being
 * in sync, it catches up with the metadata leader and asks its partitions' leaders, each time anew.
 *
 * <p>Threading: thread-safe; {@link #probe} blocks.
 */
final class InSyncCheck {
    private static final System.Logger LOG = System.getLogger(InSyncCheck.class.getName());

    /** The pause between two checks. Probes are unauthenticated, and a check visits every partition. */
    private static final Duration PAUSE = Duration.ofMillis(100);

    /** Shorter than the probe timeouts of the Helm chart and of {@code compose.yaml}. */
    private static final Duration TIMEOUT = Duration.ofMillis(2_500);

    /**
     * The outcome of a check.
     *
     * @param notInSync one line for each out-of-sync replica, with the reason
     * @param hasOnlyFullPartitions whether this broker's disk is full, and full disks prevent all its partitions from accepting records
     */
    record Result(List<String> notInSync, boolean hasOnlyFullPartitions) {}

    private final BrokerId self;
    private final ClusterMetadata metadata;
    private final HostedPartitions hosted;
    private final ClusterDirectory directory;
    private final MetadataBarrier barrier;
    private final Peers peers;
    private final SharedRuns<Result> checks = new SharedRuns<>(this::check, PAUSE);

    InSyncCheck(KernelServices kernel) {
        this.self = kernel.self();
        this.metadata = kernel.metadata();
        this.hosted = kernel.hosted();
        this.directory = kernel.directory();
        this.barrier = kernel.barrier();
        this.peers = kernel.peers();
    }

    /**
     * Returns the result of a check that starts after this call.
     *
     * @throws RequestException {@code UNAVAILABLE} if the other brokers do not confirm this broker's state in time
     */
    Result probe() throws InterruptedException {
        try {
            return checks.next().get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            boolean isDefect = e.getCause() != null && !(e.getCause() instanceof RequestException);
            LOG.log(isDefect ? Level.WARNING : Level.DEBUG, "Cannot confirm that the replicas are in sync", e);
            throw new RequestException(
                    ErrorCode.UNAVAILABLE,
                    "the other brokers have not confirmed that this broker's replicas are in sync; try again, or see 'gokafka status'");
        }
    }

    private Result check() throws InterruptedException {
        List<String> notInSync = replicasNotInSync(Map.of());
        if (notInSync.isEmpty()) {
            barrier.catchUp();
            notInSync = replicasNotInSync(askLeaders());
        }
        return new Result(
                notInSync,
                areAllFull(
                        self,
                        directory.disks().with(DiskState.FULL),
                        metadata.image().topics().values().stream().flatMap(topic -> topic.placements().stream())));
    }

    /** The partitions whose leaders consider this broker's replica out of sync, with their reasons. */
    private Map<PartitionKey, String> askLeaders() throws InterruptedException {
        Map<PartitionKey, String> reasons = new HashMap<>();
        for (BrokerId leader : otherLeaders()) {
            for (DescribeReplicas.Missing missing : peers.ask(leader, new DescribeReplicas(0, Duration.ZERO), TIMEOUT)
                    .missing()) {
                if (missing.replica().equals(self)) {
                    missing.partitions()
                            .forEach(p -> reasons.put(new PartitionKey(missing.topic(), p), missing.reason()));
                }
            }
        }
        return reasons;
    }

    /** The reachable leaders according to both the replicas and the metadata, because either may learn of an election first. */
    private Set<BrokerId> otherLeaders() {
        Set<BrokerId> leaders = new HashSet<>();
        metadata.image()
                .leaders()
                .forEach((key, recorded) -> hosted.find(key).ifPresent(partition -> {
                    leaders.add(recorded.broker());
                    partition.replica().role().leader().ifPresent(leaders::add);
                }));
        leaders.removeIf(leader -> leader.equals(self) || !directory.isReachable(leader));
        return leaders;
    }

    /** During a reassignment, both the old and the new replica set count. Pure. */
    static boolean areAllFull(BrokerId self, Set<BrokerId> full, Stream<ClusterImage.Placement> placements) {
        return full.contains(self)
                && placements
                        .flatMap(placement -> Stream.of(placement.replicas(), placement.from()))
                        .filter(replicas -> replicas.contains(self))
                        .allMatch(replicas ->
                                2 * replicas.stream().filter(full::contains).count() >= replicas.size());
    }

    private List<String> replicasNotInSync(Map<PartitionKey, String> reported) {
        List<String> lines = new ArrayList<>();
        if (metadata.voters().contains(self)) {
            problem(metadata.replica()).ifPresent(why -> lines.add("metadata log: " + why));
        }
        for (ClusterImage.Topic topic : metadata.image().topics().values()) {
            for (int p = 0; p < topic.partitionCount(); p++) {
                PartitionKey key = new PartitionKey(topic.id(), p);
                if (isCountedOn(topic.placements().get(p), key)) {
                    problem(key)
                            .or(() -> Optional.ofNullable(reported.get(key)))
                            .ifPresent(why -> lines.add(topic.name() + "-" + key.partition() + ": " + why));
                }
            }
        }
        return List.copyOf(lines);
    }

    /** No majority depends on a newly assigned replica before it has caught up. A departing replica is needed until it is closed. */
    private boolean isCountedOn(ClusterImage.Placement placement, PartitionKey key) {
        boolean stays = placement.replicas().contains(self);
        return placement.isMoving()
                ? placement.from().contains(self) && (stays || hosted.find(key).isPresent())
                : stays;
    }

    private Optional<String> problem(PartitionKey key) {
        Optional<String> absence = hosted.absences().find(key).map(Absence::reason);
        Optional<Replica> replica = hosted.find(key).map(HostedPartition::replica);
        if (absence.isPresent() || replica.isEmpty()) {
            return Optional.of(absence.orElse("it is being opened"));
        }
        return problem(replica.get())
                .or(() -> directory.reason(key, self, replica.get().role().leader()));
    }

    private static Optional<String> problem(Replica replica) {
        if (replica.hasCaughtUp()) {
            return Optional.empty();
        }
        return Optional.of(replica.role().leader().isEmpty() ? "it has no known leader" : ReplicaReports.BEHIND);
    }
}
