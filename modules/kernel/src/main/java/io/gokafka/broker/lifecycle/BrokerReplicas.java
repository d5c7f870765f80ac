package io.gokafka.broker.lifecycle;

import io.gokafka.api.BrokerId;
import io.gokafka.api.storage.StorageException;
import io.gokafka.broker.config.IntegrityKeys;
import io.gokafka.broker.config.TopicKeys;
import io.gokafka.broker.dynamic.CurrentLimits;
import io.gokafka.broker.dynamic.DynamicSettings;
import io.gokafka.broker.extension.FeatureContext;
import io.gokafka.broker.hosting.HostedPartitions;
import io.gokafka.broker.hosting.PartitionFactory;
import io.gokafka.broker.hosting.PartitionHost;
import io.gokafka.broker.hosting.Repairs;
import io.gokafka.broker.metadata.control.ClusterMetadata;
import io.gokafka.broker.metadata.control.PartitionLimit;
import io.gokafka.broker.partition.HostedPartition;
import io.gokafka.broker.partition.replica.Background;
import io.gokafka.broker.partition.replica.Replica;
import io.gokafka.broker.partition.state.TableBudget;
import io.gokafka.broker.partition.write.AppendGate;
import io.gokafka.broker.partition.write.PartitionServices;
import io.gokafka.broker.partition.write.RetentionHolds;
import io.gokafka.broker.partition.write.TransactionCheck;
import io.gokafka.broker.request.KernelServices;
import io.gokafka.broker.thread.Loop;
import io.gokafka.broker.thread.Worker;
import io.gokafka.broker.tier.TieredReads;
import io.gokafka.broker.topic.TopicConfig;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;

/** Opens and closes this broker's metadata and partition replicas, and fails all of them if the storage fails. */
final class BrokerReplicas {
    private static final System.Logger LOG = System.getLogger(BrokerReplicas.class.getName());

    private final BrokerBase base;
    private final BrokerDisk disk;
    private final OtherCopy otherCopy;
    private final ClusterMetadata metadata;
    private final HostedPartitions hosted = new HostedPartitions();

    /** Opens the metadata log. The caller must close {@link #metadata()}. */
    BrokerReplicas(BrokerBase base, BrokerDisk disk, OtherCopy otherCopy) {
        this.base = base;
        this.disk = disk;
        this.otherCopy = otherCopy;
        this.metadata = MetadataRepair.create(
                base.id(),
                base.identity().metadataVoters(),
                disk.repairs(),
                otherCopy,
                () -> ClusterMetadata.create(
                        disk.storage(),
                        base.consensus(),
                        base.config().topics(),
                        DynamicSettings.topicDefaults(base.config()).retention(),
                        base.clock()));
    }

    ClusterMetadata metadata() {
        return metadata;
    }

    HostedPartitions hosted() {
        return hosted;
    }

    List<Replica> all() {
        List<Replica> replicas = new ArrayList<>(
                hosted.all().stream().map(HostedPartition::replica).toList());
        replicas.add(metadata.replica());
        return replicas;
    }

    void startMetadata(Closer parts) {
        BrokerId self = base.id();
        disk.storage().onFailure(this::storageFailed);
        parts.add("disk space", Worker.start("disk-space", BrokerDisk.SPACE_INTERVAL, disk.space()::look));
        MetadataVote.restore(
                metadata.replica(),
                self,
                base.identity().metadataVoters(),
                base.setting(IntegrityKeys.METADATA_ACCEPT_LOSS));
        parts.add(
                "metadata repair",
                new MetadataRepair(
                        self,
                        metadata,
                        () -> base.directory()
                                .identity()
                                .orElse(base.identity())
                                .metadataVoters(),
                        base.identity().begun(),
                        disk.repairs(),
                        otherCopy,
                        disk.space(),
                        base.running()::fail));
    }

    PartitionHost openPartitions(KernelServices kernel, FeatureContext installed, Closer parts) {
        PartitionServices services = services(installed);
        TopicConfig defaults = DynamicSettings.topicDefaults(base.config());
        services.tables().limits().forEach(installed::addLimit);
        installed.addLimit(
                PartitionLimit.install(metadata, base.id(), base.setting(TopicKeys.MAX_PARTITIONS_PER_BROKER)));
        installed.addLimit(metadata.fairShares().limit());
        PartitionFactory factory = new PartitionFactory(
                disk.storage(),
                topic -> defaults.with(metadata.image().configsOf(topic, base.id()))
                        .with(topic.loweredDelay()),
                services,
                kernel.internalTopics(),
                kernel.reports());
        parts.add("open partitions", this::closePartitions); // closed after the host that opens them
        return parts.add(
                "partitions",
                new PartitionHost(
                        base.id(),
                        metadata,
                        base.consensus(),
                        disk.storage(),
                        factory,
                        hosted,
                        disk.repairs(),
                        disk.space(),
                        kernel.partitionLeaders(),
                        kernel.transfers(),
                        Loop.Driver.THREADS));
    }

    private PartitionServices services(FeatureContext installed) {
        CurrentLimits limits =
                new CurrentLimits(base.id(), () -> metadata.image().brokerConfigs());
        return new PartitionServices(
                base.clock(),
                base.consensus()::reachable,
                () -> limits.get()
                        .producerExpiration()
                        .orElse(base.config().retention().producerExpiration()),
                Background.threads(),
                disk.space(),
                installed.find(TransactionCheck.class).orElse(TransactionCheck.NONE),
                TableBudget.ofHeap(Runtime.getRuntime().maxMemory(), metadata.fairShares()),
                installed.appendChecks(),
                installed.find(AppendGate.class).orElse(AppendGate.OPEN),
                installed.find(TieredReads.class).orElse(TieredReads.NONE),
                installed.find(RetentionHolds.class).orElse(RetentionHolds.NONE));
    }

    /**
     * A full disk may recover, so the broker keeps running. Corruption stops the broker, and the next startup runs {@link StorageRepair}.
     */
    private void storageFailed(StorageException why) {
        if (!Repairs.isDamage(why)) {
            failReplicas(why);
            return;
        }
        // The entire storage is corrupt. The new exception omits the cause, so that no replica tries to repair its own
        // log.
        StorageException all = new StorageException(why.getMessage()
                + ". After a restart, this broker re-replicates its data from the other brokers, if there are any");
        failReplicas(all);
        base.running().fail(all);
    }

    /**
     * An idle replica would be slow to notice the failure, and would stay leader until then. Failing a replica waits for its thread, which
     * may be the calling thread, so each one is failed on a new thread.
     */
    private void failReplicas(StorageException why) {
        for (Replica replica : all()) {
            Thread.ofVirtual().name("fail-" + replica.id()).start(() -> replica.fail(why));
        }
    }

    private void closePartitions() throws InterruptedException {
        List<Thread> closing = hosted.all().stream()
                .map(p -> Thread.ofVirtual().name("close-" + p.name()).start(() -> close(p)))
                .toList();
        for (Thread thread : closing) {
            thread.join();
        }
    }

    /** After a storage failure, closing rethrows that failure. Its stack trace has already been logged. */
    private static void close(HostedPartition partition) {
        try {
            partition.close();
        } catch (RuntimeException e) {
            LOG.log(Level.WARNING, "Failed to close {0}: {1}", partition.name(), e.getMessage());
        }
    }
}
