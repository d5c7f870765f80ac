package io.gokafka.broker.lifecycle;

import io.gokafka.api.BrokerId;
import io.gokafka.api.HostPort;
import io.gokafka.api.consensus.Consensus;
import io.gokafka.api.consensus.Throttles;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.schema.SchemaFormats;
import io.gokafka.api.storage.Storage;
import io.gokafka.api.storage.StorageException;
import io.gokafka.api.transport.ClientTransport;
import io.gokafka.api.transport.Transport;
import io.gokafka.broker.clock.BrokerClock;
import io.gokafka.broker.clock.ClusterClock;
import io.gokafka.broker.config.BrokerConfig;
import io.gokafka.broker.config.IdentityKeys;
import io.gokafka.broker.config.IntegrityKeys;
import io.gokafka.broker.config.LimitKeys;
import io.gokafka.broker.config.RetentionKeys;
import io.gokafka.broker.config.TopicKeys;
import io.gokafka.broker.datadir.DataDirectory;
import io.gokafka.broker.datadir.Identity;
import io.gokafka.broker.datadir.LostBrokers;
import io.gokafka.broker.disk.DiskProbe;
import io.gokafka.broker.disk.DiskSpace;
import io.gokafka.broker.disk.DiskStates;
import io.gokafka.broker.disk.IndexWatch;
import io.gokafka.broker.disk.SlowWrites;
import io.gokafka.broker.dynamic.CurrentLimits;
import io.gokafka.broker.dynamic.DynamicSettings;
import io.gokafka.broker.extension.BrokerFeature;
import io.gokafka.broker.extension.FeatureContext;
import io.gokafka.broker.extension.LocalResources;
import io.gokafka.broker.extension.LostBrokersInService;
import io.gokafka.broker.extension.ObjectStores;
import io.gokafka.broker.hosting.CompactionSchedule;
import io.gokafka.broker.hosting.CutRecords;
import io.gokafka.broker.hosting.FullDisks;
import io.gokafka.broker.hosting.GuardedStorage;
import io.gokafka.broker.hosting.HostedPartitions;
import io.gokafka.broker.hosting.LeaderEviction;
import io.gokafka.broker.hosting.MissingFeature;
import io.gokafka.broker.hosting.PartitionFactory;
import io.gokafka.broker.hosting.PartitionHost;
import io.gokafka.broker.hosting.Repairs;
import io.gokafka.broker.hosting.ReplicaWatch;
import io.gokafka.broker.hosting.RetentionSchedule;
import io.gokafka.broker.hosting.Scrub;
import io.gokafka.broker.hosting.SetAsideLogs;
import io.gokafka.broker.hosting.SetAsideStorage;
import io.gokafka.broker.hosting.SetAsideUpkeep;
import io.gokafka.broker.http.Readiness;
import io.gokafka.broker.metadata.BrokerRemoval;
import io.gokafka.broker.metadata.ClusterMetadata;
import io.gokafka.broker.metadata.Controller;
import io.gokafka.broker.metadata.MoveWatch;
import io.gokafka.broker.metadata.PartitionLimit;
import io.gokafka.broker.metadata.ThrottleUpdates;
import io.gokafka.broker.offline.Folders;
import io.gokafka.broker.offline.SetAsideFolder;
import io.gokafka.broker.partition.AppendGate;
import io.gokafka.broker.partition.Background;
import io.gokafka.broker.partition.HostedPartition;
import io.gokafka.broker.partition.PartitionServices;
import io.gokafka.broker.partition.ReplayBound;
import io.gokafka.broker.partition.Replica;
import io.gokafka.broker.partition.TableBudget;
import io.gokafka.broker.partition.TransactionCheck;
import io.gokafka.broker.peer.LevelUpgrade;
import io.gokafka.broker.peer.OtherClusters;
import io.gokafka.broker.peer.Peers;
import io.gokafka.broker.request.ClusterDirectory;
import io.gokafka.broker.request.ConsensusLimits;
import io.gokafka.broker.request.KernelServices;
import io.gokafka.broker.request.LostBrokerRequests;
import io.gokafka.broker.request.RequestHandlers;
import io.gokafka.broker.request.RequestRouter;
import io.gokafka.broker.request.TopicIndex;
import io.gokafka.broker.security.BrokerSecurity;
import io.gokafka.broker.text.Printable;
import io.gokafka.broker.thread.Worker;
import io.gokafka.broker.tier.TieredReads;
import io.gokafka.broker.topic.TopicConfig;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * The kernel on top of storage, consensus and listeners: the metadata, the partitions and the handlers of requests. Installs the features.
 *
 * <p>Threading: {@link #start} and {@link #close} are for one thread each.
 */
final class BrokerCore implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(BrokerCore.class.getName());

    private static final Duration DISK_LOOK = Duration.ofSeconds(1);

    private final BrokerConfig config;
    private final LoadedPlugins plugins;
    private final Identity identity;
    private final GuardedStorage storage;
    private final Consensus consensus;
    private final RequestRouter router;
    private final Closer parts = new Closer();
    private final HostedPartitions hosted = new HostedPartitions();
    private final Repairs repairs;
    private final OtherCopy otherCopy;
    private final DiskSpace space;
    private final ClusterMetadata metadata;
    private final Peers peers;
    private final ClusterClock clock;
    private final BrokerSecurity security;
    private final TopicIndex topics;
    private final ClientTransport connections;
    private final Admission admission;
    private final OwnProcess own;
    private final List<Transport> transports;
    private final SlowWrites writes = new SlowWrites();
    private final SetAsideFolder setAside;
    private volatile List<Runnable> stopSteps = List.of();

    BrokerCore(
            BrokerConfig config,
            LoadedPlugins plugins,
            Admission admission,
            OtherCopy otherCopy,
            Storage unguarded,
            Consensus consensus,
            List<Transport> transports,
            RequestRouter router,
            TopicIndex topics,
            BrokerSecurity security,
            ClusterClock clock) {
        this.clock = clock;
        this.security = security;
        this.topics = topics;
        this.admission = admission;
        this.otherCopy = otherCopy;
        this.own = admission.calls().own();
        this.transports = transports;
        this.connections = admission.calls().connections();
        this.config = config;
        this.plugins = plugins;
        this.identity = own.identity();
        this.setAside = new SetAsideFolder(config.dataDirectory());
        setAside.deleteUnfinished();
        this.storage = new GuardedStorage(
                unguarded,
                new CutRecords(setAside, plugins.settings().get(IntegrityKeys.SET_ASIDE_BYTES), clock),
                writes,
                config.durability());
        this.consensus = consensus;
        this.router = router;
        this.repairs = new Repairs(storage, BrokerClock.steady(), storage::keepEnd);
        this.space = new DiskSpace(
                config.dataDirectory().toString(),
                DiskSpace.Probe.of(config.dataDirectory()),
                plugins.settings().get(IntegrityKeys.DISK_RESERVE));
        storage.watchDisk(() -> !space.hasFreeSpace());
        this.metadata = MetadataRepair.create(
                config.id(),
                identity.metadataVoters(),
                repairs,
                otherCopy,
                () -> ClusterMetadata.create(
                        storage,
                        consensus,
                        config.topics(),
                        DynamicSettings.topicDefaults(config).retention(),
                        clock));
        this.peers = new Peers(
                plugins.betweenBrokers().name(),
                connections,
                own.callable(metadata),
                peer -> consensus.health().isBroken(config.id(), peer));
        topics.follow(metadata::image);
        security.follow(metadata::image);
        parts.add("metadata", metadata);
    }

    /** Begins to take part in the cluster; the broker is ready when the cluster has taken note of it. */
    void start(
            DataDirectory directory,
            Map<String, HostPort> endpoints,
            PeerAnswers answers,
            StatusView status,
            BrokerFeature.Instance features,
            RunningBroker running,
            String version) {
        ClusterDirectory cluster = new ClusterDirectory(config.id(), identity.clusterId(), metadata, hosted, consensus);
        status.wire(cluster, metadata, hosted);
        own.wire(metadata, consensus, cluster.disks());
        watchStorage(cluster.disks());
        router.explainStart(status::waitsForMajority);
        topics.adviseBy(cluster);
        parts.add("fencing", new Fencing(directory, identity.clusterId(), metadata, consensus, answers, admission));
        openMetadata(directory, running);
        Optional<LostBrokerWatch> lost =
                LostBrokers.read(directory.path()).map(found -> watch(found, cluster.otherClusters()));
        ConsensusGaps.warn(plugins.consensus().name(), metadata.replica().lackedAbilities());
        metadata.consensusIs(plugins.consensus().name());
        ConsensusLimits limits = new ConsensusLimits(
                plugins.consensus().name(),
                plugins.consensus().supportsLeadAlone(),
                consensus.throttle(Throttles.NONE)); // sets what holds anyway, and tells whether throttles are obeyed
        ThrottleUpdates.start(
                config.id(), metadata, consensus, plugins.settings().get(LimitKeys.MOVE_RATE));

        KernelServices kernel = KernelServices.of(version, cluster, peers, space, security, router, clock);
        parts.add("leader reports", kernel.reports());
        parts.add(
                "member contacts",
                new MemberContacts(
                        kernel,
                        admission,
                        answers,
                        config.joinAddresses(),
                        () -> lost.map(LostBrokerWatch::addresses).orElse(Map.of())));
        boolean holdsLevel = plugins.settings().get(IdentityKeys.HOLD_FEATURE_LEVEL);
        RequestHandlers.add(
                kernel,
                topics,
                new BrokerRemoval(config.id(), metadata, consensus, peers::topicsOf, peers::logsOf),
                plugins.settingsWith(identity.storage()),
                plugins.names(identity.storage()),
                answers.defaultStorage(),
                limits,
                holdsLevel);
        FeatureContext installed = new FeatureContext(kernel);
        lost.ifPresent(watch -> installed.provide(LostBrokersInService.class, watch));
        installed.provide(LocalResources.class, new LocalResources(directory.path(), plugins.sources()));
        installed.provide(SchemaFormats.class, plugins.schemaFormats());
        installed.provide(ObjectStores.class, plugins.objectStores());
        ClockJobs clocks = new ClockJobs(clock, kernel, consensus, admission.calls());
        clocks.install(installed, directory.path(), running.ready());
        transports.forEach(transport -> installed.addWarnings(
                () -> transport.warnings().stream().map(Printable::message).toList()));
        installed.addWarnings(() -> MissingFeature.warnings(metadata.image()));
        features.install(installed);
        LostBrokerRequests.refuse(kernel);

        PartitionHost host = openPartitions(kernel, installed);
        startLogJobs(directory, host);
        startDiskJobs(kernel, status, host, running);
        startClusterJobs(holdsLevel);
        for (Worker job : installed.jobs()) {
            job.begin();
            parts.add(job.name(), job);
        }
        stopSteps = installed.stopSteps();
        status.serve(installed.routes());
        register(directory, endpoints, kernel, status, running, lost, clocks);
        parts.add("readiness", () -> status.suspend(Optional.of("shutting down")));
    }

    private void watchStorage(DiskStates disks) {
        disks.watch(storage);
        IndexWatch index = new IndexWatch(disks, consensus::reportIndexRebuild);
        parts.add(
                "index watch",
                Worker.start("index-watch", IndexWatch.INTERVAL, () -> index.pass(disks.unindexedFiles())));
    }

    private void openMetadata(DataDirectory directory, RunningBroker running) {
        BrokerId self = config.id();
        storage.onFailure(why -> storageFailed(why, running));
        parts.add("disk space", Worker.start("disk-space", DISK_LOOK, space::look));
        MetadataVote.restore(
                metadata.replica(),
                self,
                identity.metadataVoters(),
                plugins.settings().get(IntegrityKeys.METADATA_ACCEPT_LOSS));
        parts.add(
                "metadata repair",
                new MetadataRepair(
                        self,
                        metadata,
                        () -> directory.identity().orElse(identity).metadataVoters(),
                        identity.begun(),
                        repairs,
                        otherCopy,
                        space,
                        running::fail));
    }

    private PartitionHost openPartitions(KernelServices kernel, FeatureContext installed) {
        CurrentLimits limits =
                new CurrentLimits(config.id(), () -> metadata.image().brokerConfigs());
        TopicConfig defaults = DynamicSettings.topicDefaults(config);
        PartitionServices services = new PartitionServices(
                clock,
                consensus::reachable,
                () -> limits.get()
                        .producerExpiration()
                        .orElse(config.retention().producerExpiration()),
                Background.threads(),
                space,
                installed.find(TransactionCheck.class).orElse(TransactionCheck.NONE),
                TableBudget.ofHeap(Runtime.getRuntime().maxMemory(), metadata.fairShares()),
                installed.appendChecks(),
                installed.find(AppendGate.class).orElse(AppendGate.OPEN),
                installed.find(TieredReads.class).orElse(TieredReads.NONE));
        services.tables().limits().forEach(installed::addLimit);
        installed.addLimit(PartitionLimit.install(
                metadata, config.id(), plugins.settings().get(TopicKeys.MAX_PARTITIONS_PER_BROKER)));
        installed.addLimit(metadata.fairShares().limit());
        PartitionFactory factory = new PartitionFactory(
                storage,
                topic -> defaults.with(metadata.image().configsOf(topic, config.id()))
                        .with(topic.loweredDelay()),
                services,
                kernel.internalTopics(),
                kernel.reports());
        parts.add("open partitions", this::closePartitions); // closed after the host that opens them
        return parts.add(
                "partitions",
                new PartitionHost(
                        config.id(),
                        metadata,
                        consensus,
                        storage,
                        factory,
                        hosted,
                        repairs,
                        space,
                        kernel.partitionLeaders()));
    }

    private void startLogJobs(DataDirectory directory, PartitionHost host) {
        scrub();
        parts.add("logs set aside", SetAsideLogs.start(storage, this::replicas, space));
        for (Path place : setAside(directory)) {
            parts.add(
                    "storage set aside",
                    SetAsideStorage.start(
                            place,
                            this::replicas,
                            () -> router.isOpen() && metadata.isOfThisLife() && host.hasAll(),
                            space));
        }
        ReplayBound bound = new ReplayBound(storage.sharesFiles(), System::nanoTime);
        parts.add(
                "snapshots",
                Worker.start(
                        "snapshots",
                        ReplayBound.INTERVAL,
                        () -> bound.pass(
                                replicas().stream().map(Replica::unsaved).toList())));
        parts.add("retention", new RetentionSchedule(hosted, config.retention().checkInterval()));
        parts.add(
                "compaction",
                new CompactionSchedule(
                        hosted,
                        config.retention().checkInterval(),
                        config.retention().compactionMemory(),
                        plugins.settings().get(RetentionKeys.COMPACTION_RATE)));
    }

    private void startDiskJobs(KernelServices kernel, StatusView status, PartitionHost host, RunningBroker running) {
        DiskStates disks = kernel.directory().disks();
        StalledDisk stalled =
                parts.add("stalled disk", new StalledDisk(kernel, consensus, admission.calls(), transports, status));
        Duration timeout = plugins.settings().get(IntegrityKeys.DISK_STALL_TIMEOUT);
        parts.add(
                "disk probe",
                new DiskProbe(own.progress()::advance, timeout, writes, stalled::onState, consensus::reportDiskWait));
        FullDisks full =
                new FullDisks(config.id(), disks, consensus, this::replicas, hosted, kernel.partitionLeaders(), space);
        parts.add("full disks", Worker.start("full-disks", DISK_LOOK, full::pass));
        SetAsideUpkeep upkeep = new SetAsideUpkeep(
                setAside, host, disks, space, plugins.settings().get(IntegrityKeys.SET_ASIDE_BYTES), clock);
        Worker worker = parts.add(
                "set aside",
                Worker.start("set-aside", SetAsideUpkeep.INTERVAL, () -> upkeep.pass(metadata.isOfThisLife())));
        var _ = running.ready().thenRun(worker::wake);
    }

    private void startClusterJobs(boolean holdsLevel) {
        BrokerId self = config.id();
        parts.add("controller", new Controller(metadata, consensus));
        parts.add(
                "leader eviction",
                new LeaderEviction(
                        self, metadata, hosted, consensus, plugins.settings().get(IntegrityKeys.AVOID_SUSPECTS)));
        parts.add("level upgrade", new LevelUpgrade(self, metadata, peers, holdsLevel));
        parts.add("moves", new MoveWatch(metadata, peers::topicsOf, peers::confirmLeads));
        parts.add("replica watch", new ReplicaWatch(self, metadata, hosted, consensus, peers::ask));
    }

    /** Tells the cluster of this start, and serves requests once the cluster has taken note. */
    private void register(
            DataDirectory directory,
            Map<String, HostPort> endpoints,
            KernelServices kernel,
            StatusView status,
            RunningBroker running,
            Optional<LostBrokerWatch> lost,
            ClockJobs clocks) {
        FoundingLevel.Offer offer =
                FoundingLevel.Offer.of(config.id(), plugins.settings().get(IdentityKeys.HOLD_FEATURE_LEVEL));
        Membership membership = parts.add(
                "membership",
                new Membership(
                        directory,
                        endpoints,
                        metadata,
                        consensus,
                        kernel.leader(),
                        plugins.settings().get(IdentityKeys.RACK),
                        () -> lost.map(LostBrokerWatch::raftAddresses).orElse(Map.of()),
                        config.raftPeers(),
                        new FoundingLevel(connections, peers.transport(), offer)));
        var _ = membership
                .removed()
                .thenRun(
                        () -> running.retire("it was removed from the cluster, which does not need its data any more"));
        var _ = membership.registered().whenComplete((done, fault) -> {
            if (fault instanceof RequestException refusal) {
                running.refuse(refusal);
            } else if (fault != null) {
                running.fail(fault);
            } else if (admission.allowsService(
                    MemberContacts.addresses(metadata.image().brokers(), peers.transport()))) {
                clocks.compareIfUnknown();
                router.open(kernel.failures());
                status.set(new Readiness.Ready());
                running.ready().complete(null);
            }
        });
    }

    private LostBrokerWatch watch(LostBrokers lost, OtherClusters others) {
        LostBrokerWatch watch = new LostBrokerWatch(
                lost, identity.clusterId(), metadata::image, peers.transport(), new Inquiry(connections), clock);
        parts.add("lost brokers", Worker.start("lost-brokers", LostBrokerWatch.INTERVAL, () -> {
            if (watch.look()) {
                others.answered();
            }
        }));
        return watch;
    }

    /** Only a start sets a storage aside, before this. */
    private static List<Path> setAside(DataDirectory directory) {
        try {
            return Folders.setAside(directory.path());
        } catch (IOException e) {
            throw new StorageException("cannot look into " + directory.path(), e);
        }
    }

    private void scrub() {
        long rate = plugins.settings().get(IntegrityKeys.SCRUB_RATE);
        if (rate > 0) {
            Duration interval = plugins.settings().get(IntegrityKeys.SCRUB_INTERVAL);
            parts.add("scrub", Scrub.start(storage, this::replicas, rate, interval, RandomGenerator.getDefault()));
        }
    }

    private List<Replica> replicas() {
        List<Replica> replicas = new ArrayList<>(
                hosted.all().stream().map(HostedPartition::replica).toList());
        replicas.add(metadata.replica());
        return replicas;
    }

    /** Space may come back; what is damaged does not, but the next start goes on without it ({@link StorageRepair}). */
    private void storageFailed(StorageException why, RunningBroker running) {
        if (!Repairs.isDamage(why)) {
            failReplicas(why);
            return;
        }
        // Of no log by itself: none can be set aside and begun anew.
        StorageException all = new StorageException(why.getMessage()
                + ". When this broker is started again, it gets everything from the others, if there are any");
        failReplicas(all);
        running.fail(all);
    }

    /** Those that nobody uses would notice it late, and lead until then. To fail one is to wait for its thread, which may be this one. */
    private void failReplicas(StorageException why) {
        for (Replica replica : replicas()) {
            Thread.ofVirtual().name("fail-" + replica.id()).start(() -> replica.fail(why));
        }
    }

    /** Hands leadership over while requests are still answered, so that clients are sent to the new leaders. */
    @Override
    public void close() {
        consensus.announceStop();
        new GracefulStop(
                        config.id(),
                        metadata,
                        hosted,
                        this::replicas,
                        consensus::reachable,
                        transports,
                        System::nanoTime)
                .run(config.shutdownTimeout());
        stopSteps.forEach(Runnable::run);
        transports.forEach(Transport::stopAccepting);
        router.close();
        parts.close();
    }

    private void closePartitions() throws InterruptedException {
        List<Thread> closing = hosted.all().stream()
                .map(p -> Thread.ofVirtual().name("close-" + p.name()).start(() -> close(p)))
                .toList();
        for (Thread thread : closing) {
            thread.join();
        }
    }

    /** One that fails, as all do whose storage has failed, keeps no other from being closed. What it failed of was logged then. */
    private static void close(HostedPartition partition) {
        try {
            partition.close();
        } catch (RuntimeException e) {
            LOG.log(Level.WARNING, "closing {0} failed: {1}", partition.name(), e.getMessage());
        }
    }
}
