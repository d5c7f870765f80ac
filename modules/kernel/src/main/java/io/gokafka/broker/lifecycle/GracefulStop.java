package io.gokafka.broker.lifecycle;

import io.gokafka.api.BrokerId;
import io.gokafka.api.transport.Transport;
import io.gokafka.broker.hosting.HostedPartitions;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterMetadata;
import io.gokafka.broker.partition.HandoverGate;
import io.gokafka.broker.partition.Replica;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * What a stopping broker does while it still serves: hands over its leadership, and stays until brokers and clients can know the new leaders.
 *
 * <p>Threading: for one thread.
 *
 * @param replicas the replicas of the partitions and of the metadata
 */
record GracefulStop(
        BrokerId self,
        ClusterMetadata metadata,
        HostedPartitions hosted,
        Supplier<List<Replica>> replicas,
        Supplier<Set<BrokerId>> reachable,
        List<Transport> transports,
        LongSupplier nanos) {
    private static final System.Logger LOG = System.getLogger(GracefulStop.class.getName());
    private static final Duration PAUSE = Duration.ofMillis(20);

    /** A successor that stops too never reports. */
    private static final Duration REPORT_TIMEOUT = Duration.ofSeconds(2);

    void run(Duration atMost) {
        long deadline = nanos.getAsLong() + atMost.toNanos();
        List<Replica> led = replicas.get().stream().filter(Replica::isLeader).toList();
        boolean hasPeers = reachable.get().size() > 1;
        try {
            handOver(deadline);
            if (!led.isEmpty() && hasPeers) {
                long handedOver =
                        led.stream().filter(replica -> !replica.isLeader()).count();
                LOG.log(Level.INFO, "handed over " + handedOver + " of this broker's " + led.size() + " leaderships");
            }
            awaitClients(deadline);
            awaitWork(deadline);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** A broker without a replica goes by the metadata, and would show a partition of the stopped broker as offline. */
    private void handOver(long deadline) throws InterruptedException {
        Duration wait = Duration.ofNanos((deadline - nanos.getAsLong()) / 2);
        List<LeadershipHandover.Group> groups = replicas.get().stream()
                .map(replica -> new LeadershipHandover.Group(
                        replica::status, target -> replica.handOver(target, wait), replica::isEvicted))
                .toList();
        new LeadershipHandover(self, reachable, nanos).run(groups, Duration.ofNanos(deadline - nanos.getAsLong()));
        long reportDeadline = nanos.getAsLong() + REPORT_TIMEOUT.toNanos();
        while (mayWait(deadline) && mayWait(reportDeadline) && lacksSuccessor(metadata.image())) {
            Thread.sleep(PAUSE);
        }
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
        long kept = leaderships();
        while (mayWait(deadline) && expectsRefresh(Duration.ofNanos(nanos.getAsLong() - handedOverAt))) {
            Thread.sleep(PAUSE);
            if (leaderships() > kept) { // a broker of an earlier version has handed leadership back
                handOver(deadline);
                kept = leaderships();
            }
        }
    }

    /** Partitions without a successor finish their work too, as on a single broker. */
    private void awaitWork(long deadline) throws InterruptedException {
        List<HandoverGate> gates = replicas.get().stream()
                .filter(Replica::isLeader)
                .map(Replica::handoverGate)
                .toList();
        gates.forEach(HandoverGate::closeForGood);
        long start = nanos.getAsLong();
        long longest = Math.min(deadline - start, HandoverGate.LONGEST_WAIT.toNanos());
        while (nanos.getAsLong() - start < longest && gates.stream().anyMatch(HandoverGate::isBusy)) {
            Thread.sleep(PAUSE);
        }
    }

    private boolean expectsRefresh(Duration sinceHandover) {
        return transports.stream().anyMatch(transport -> transport.expectsMetadataRefresh(sinceHandover));
    }

    private long leaderships() {
        return replicas.get().stream().filter(Replica::isLeader).count();
    }

    /** Waiting helps nobody when the cluster has no majority without this broker. */
    private boolean mayWait(long deadline) {
        List<BrokerId> voters = metadata.voters();
        Set<BrokerId> inReach = reachable.get();
        long others = voters.stream()
                .filter(voter -> !voter.equals(self) && inReach.contains(voter))
                .count();
        return deadline - nanos.getAsLong() > 0 && others > voters.size() / 2;
    }
}
