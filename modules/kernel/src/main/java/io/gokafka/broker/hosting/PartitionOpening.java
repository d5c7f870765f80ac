package io.gokafka.broker.hosting;

import io.gokafka.api.consensus.Consensus;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.broker.metadata.control.ClusterMetadata;
import io.gokafka.broker.partition.HostedPartition;
import io.gokafka.broker.partition.Partition;
import io.gokafka.broker.partition.replica.Replica;
import io.gokafka.broker.state.FeatureLevel;
import java.lang.System.Logger.Level;
import java.util.concurrent.CountDownLatch;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Opens replicas: opens the store, adds the listeners, and joins the group.
 *
 * <p>Threading: thread-safe, provided that only one thread handles each partition.
 */
final class PartitionOpening {
    private static final System.Logger LOG = System.getLogger(PartitionOpening.class.getName());

    private final ClusterMetadata metadata;
    private final Consensus consensus;
    private final PartitionFactory factory;
    private final HostedPartitions hosted;
    private final LeaderTransfers transfers;
    private final BiConsumer<PartitionKey, Throwable> onFault;
    private final Consumer<PartitionKey> onLead;

    /**
     * Creates the opener.
     *
     * @param onFault called with the cause when a replica stops
     * @param onLead called when a replica becomes leader
     */
    PartitionOpening(
            ClusterMetadata metadata,
            Consensus consensus,
            PartitionFactory factory,
            HostedPartitions hosted,
            LeaderTransfers transfers,
            BiConsumer<PartitionKey, Throwable> onFault,
            Consumer<PartitionKey> onLead) {
        this.metadata = metadata;
        this.consensus = consensus;
        this.factory = factory;
        this.hosted = hosted;
        this.transfers = transfers;
        this.onFault = onFault;
        this.onLead = onLead;
    }

    /**
     * Opens a replica unless its topic has been deleted, in which case the log may be deleted concurrently. A failure leaves nothing open.
     *
     * @param mayBeNew see {@link io.gokafka.api.consensus.GroupSpec}
     * @return a latch that is released once the replica knows a leader, or if it was not opened
     */
    CountDownLatch open(ClusterImage.Topic topic, PartitionKey key, BooleanSupplier mayBeNew) {
        ClusterImage image = metadata.image();
        if (image.topic(key.topic()).isEmpty()) {
            return new CountDownLatch(0);
        }
        CountDownLatch led = new CountDownLatch(1);
        HostedPartition partition = factory.create(topic, key.partition(), image);
        Replica replica = partition.replica();
        boolean begun = false;
        try {
            if (metadata.image().leaders().containsKey(key)) {
                replica.begun();
            }
            replica.handBackIf(voter -> transfers.mayHandBack(key, voter));
            if (partition instanceof Partition log) {
                replica.setPurgedBelow(
                        () -> metadata.image().level().includes(FeatureLevel.REMOVALS) ? log.purgedBelow() : 0);
                image.usedOffsets()
                        .afterRestored(key.topic(), key.partition())
                        .ifPresent(gap -> log.skipBelow(gap.to()));
            }
            hosted.add(key, partition);
            replica.addListener(hosted.changedPartitions().listenerFor(key));
            replica.addFaultListener(fault -> onFault.accept(key, fault));
            replica.addRoleListener(role -> {
                if (role.leader().isPresent()) {
                    hosted.arrivals().arrived(key);
                    led.countDown();
                }
                if (replica.isLeader()) {
                    onLead.accept(key);
                }
            });
            replica.open(consensus, topic.initialVoters(key.partition()), mayBeNew, () -> lastTerm(key));
            begun = true;
            return led;
        } finally {
            if (!begun) {
                hosted.remove(key);
                closeFailed(partition);
            }
        }
    }

    private long lastTerm(PartitionKey key) {
        ClusterImage.Leader last = metadata.image().leaders().get(key);
        return last == null ? 0 : last.term();
    }

    /** Closes a failed partition. Errors while closing are only logged. */
    static void closeFailed(HostedPartition partition) {
        try {
            partition.close();
        } catch (RuntimeException e) {
            LOG.log(Level.DEBUG, "Partition " + partition.name() + " did not close cleanly", e);
        }
    }
}
