package io.gokafka.broker.lifecycle;

import io.gokafka.api.BrokerId;
import io.gokafka.api.consensus.GroupStatus;
import io.gokafka.api.transport.Transport;
import io.gokafka.broker.hosting.HostedPartitions;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.control.ClusterMetadata;
import io.gokafka.broker.partition.replica.HandoverGate;
import io.gokafka.broker.partition.replica.Replica;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The part of shutdown during which the broker still serves requests. It hands over leadership, and stays up until brokers and clients have
 * had a chance to learn the new leaders.
 *
 * <p>Threading: not thread-safe.
 *
 * @param replicas the partition and metadata replicas
 * @param evict starts the handovers that are due, and returns whether any is in progress
 */
record GracefulStop(
        BrokerId self,
        ClusterMetadata metadata,
        HostedPartitions hosted,
        Supplier<List<Replica>> replicas,
        BooleanSupplier evict,
        Supplier<Set<BrokerId>> reachable,
        List<Transport> transports,
        LongSupplier nanos) {
    private static final System.Logger LOG = System.getLogger(GracefulStop.class.getName());
    private static final Duration PAUSE = Duration.ofMillis(20);

    /** A successor that is also shutting down never reports its leadership. */
    private static final Duration REPORT_TIMEOUT = Duration.ofSeconds(2);

    void run(Duration atMost) {
        long deadline = nanos.getAsLong() + atMost.toNanos();
        List<Replica> led = replicas.get().stream().filter(Replica::isLeader).toList();
        boolean hasPeers = reachable.get().size() > 1;
        try {
            handOver(led, deadline);
            if (!led.isEmpty() && hasPeers) {
                long handedOver =
                        led.stream().filter(replica -> !replica.isLeader()).count();
                LOG.log(
                        Level.INFO,
                        "Transferred leadership of " + handedOver + " of " + led.size()
                                + (led.size() == 1 ? " partition" : " partitions"));
            }
            awaitClients(deadline);
            awaitWork(deadline);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Waits for the metadata too: a broker without a replica relies on it, and would show the stopped broker's partitions as offline. */
    private void handOver(List<Replica> led, long deadline) throws InterruptedException {
        while (deadline - nanos.getAsLong() > 0
                && (evict.getAsBoolean() || led.stream().anyMatch(this::isElecting))) {
            Thread.sleep(PAUSE);
        }
        long reportDeadline = nanos.getAsLong() + REPORT_TIMEOUT.toNanos();
        while (mayWait(deadline) && mayWait(reportDeadline) && lacksSuccessor(metadata.image())) {
            Thread.sleep(PAUSE);
        }
    }

    /** The election after a failed transfer may need this broker's vote. */
    private boolean isElecting(Replica replica) {
        return replica.role().leader().isEmpty()
                && replica.status()
                        .map(GroupStatus::voters)
                        .filter(voters -> voters.stream()
                                        .filter(reachable.get()::contains)
                                        .count()
                                > voters.size() / 2)
                        .isPresent();
    }

    private boolean lacksSuccessor(ClusterImage image) {
        Set<BrokerId> inReach = reachable.get();
        return image.leaders().entrySet().stream()
                .filter(led -> led.getValue().broker().equals(self))
                .flatMap(led -> hosted.find(led.getKey()).stream())
                .flatMap(partition -> partition.replica().role().leader().stream())
                .anyMatch(leader -> !leader.equals(self) && inReach.contains(leader));
    }

    private void awaitClients(long deadline) throws InterruptedException {
        long handedOverAt = nanos.getAsLong();
        while (mayWait(deadline) && expectsRefresh(Duration.ofNanos(nanos.getAsLong() - handedOverAt))) {
            Thread.sleep(PAUSE);
        }
    }

    /** Partitions without a successor also finish their in-flight work, as on a single broker. */
    private void awaitWork(long deadline) throws InterruptedException {
        List<HandoverGate> gates = replicas.get().stream()
                .filter(Replica::isLeader)
                .map(Replica::handoverGate)
                .toList();
        gates.forEach(HandoverGate::closeForGood);
        long start = nanos.getAsLong();
        long longest = Math.min(deadline - start, HandoverGate.MAX_WAIT.toNanos());
        while (nanos.getAsLong() - start < longest && gates.stream().anyMatch(HandoverGate::isBusy)) {
            Thread.sleep(PAUSE);
        }
    }

    private boolean expectsRefresh(Duration sinceHandover) {
        return transports.stream().anyMatch(transport -> transport.expectsMetadataRefresh(sinceHandover));
    }

    /** There is no point in waiting if the cluster has no majority without this broker. */
    private boolean mayWait(long deadline) {
        List<BrokerId> voters = metadata.voters();
        Set<BrokerId> inReach = reachable.get();
        long others = voters.stream()
                .filter(voter -> !voter.equals(self) && inReach.contains(voter))
                .count();
        return deadline - nanos.getAsLong() > 0 && others > voters.size() / 2;
    }
}
