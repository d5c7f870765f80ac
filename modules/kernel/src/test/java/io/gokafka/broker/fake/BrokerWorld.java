package io.gokafka.broker.fake;

import io.gokafka.api.BrokerId;
import io.gokafka.api.BrokerInfo;
import io.gokafka.api.HostPort;
import io.gokafka.api.LogId;
import io.gokafka.api.TopicNames;
import io.gokafka.api.config.Settings;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.request.Acks;
import io.gokafka.api.request.BrokerProof;
import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.DescribeLogs;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Produce;
import io.gokafka.api.request.ReportLeaders;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Requests;
import io.gokafka.api.request.Response;
import io.gokafka.api.storage.LogConfig;
import io.gokafka.api.storage.Storage;
import io.gokafka.api.transport.ClientTransport;
import io.gokafka.api.transport.FetchWatch;
import io.gokafka.api.transport.TopicDirectory;
import io.gokafka.broker.clock.BrokerClock;
import io.gokafka.broker.config.BrokerConfig.TopicDefaults;
import io.gokafka.broker.config.BrokerKeys;
import io.gokafka.broker.config.BrokerSettings;
import io.gokafka.broker.config.ConsumerTimes;
import io.gokafka.broker.disk.DiskSpace;
import io.gokafka.broker.extension.BrokerFeature;
import io.gokafka.broker.extension.FeatureContext;
import io.gokafka.broker.hosting.HostedPartitions;
import io.gokafka.broker.hosting.InternalTopics;
import io.gokafka.broker.hosting.LeaderReports;
import io.gokafka.broker.hosting.LeaderTransfers;
import io.gokafka.broker.hosting.PartitionFactory;
import io.gokafka.broker.hosting.PartitionHost;
import io.gokafka.broker.hosting.Repairs;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.broker.metadata.ClusterRecord;
import io.gokafka.broker.metadata.control.BrokerRemoval;
import io.gokafka.broker.metadata.control.ClusterMetadata;
import io.gokafka.broker.partition.HostedPartition;
import io.gokafka.broker.partition.replica.Background;
import io.gokafka.broker.partition.replica.FreeSpace;
import io.gokafka.broker.partition.state.TableBudget;
import io.gokafka.broker.partition.write.AppendCheck;
import io.gokafka.broker.partition.write.AppendGate;
import io.gokafka.broker.partition.write.PartitionServices;
import io.gokafka.broker.partition.write.RetentionHolds;
import io.gokafka.broker.partition.write.TransactionCheck;
import io.gokafka.broker.peer.PartitionLeaders;
import io.gokafka.broker.peer.Peers;
import io.gokafka.broker.request.ClusterDirectory;
import io.gokafka.broker.request.ConsensusLimits;
import io.gokafka.broker.request.KernelServices;
import io.gokafka.broker.request.RequestHandlers;
import io.gokafka.broker.request.RequestRouter;
import io.gokafka.broker.request.TopicIndex;
import io.gokafka.broker.security.BrokerSecurity;
import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.broker.thread.Loop;
import io.gokafka.broker.thread.Worker;
import io.gokafka.broker.tier.TieredReads;
import io.gokafka.broker.topic.TopicConfig;
import io.gokafka.common.request.DescribeFounding;
import io.gokafka.common.request.DescribeLeaders;
import io.gokafka.common.request.JoinCluster;
import io.gokafka.tck.consensus.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * All of a broker between its transports and its plugins, on fakes: metadata, partitions, and the handlers of requests.
 *
 * <p>A test of what the broker does in the background uses a {@link #stepped} world, so that it never races the partition host.
 */
public final class BrokerWorld implements AutoCloseable {
    /** This broker. */
    public static final BrokerId SELF = new BrokerId("self");

    /** The largest batch. */
    public static final int MAX_BATCH = 1 << 20;

    /** After all terms in which this broker leads. */
    private static final long LATER_TERM = 100;

    private static final ConsensusLimits ALL_ABILITIES = new ConsensusLimits("test", true, true);

    private static final Path WORKING_DIRECTORY = Path.of("").toAbsolutePath();
    /** The broker's settings. */
    public static final Settings SETTINGS = new Settings(Map.of(
            "data-dir", WORKING_DIRECTORY.toString(),
            "offsets-topic-partitions", "2",
            "share-topic-partitions", "1",
            "transactions-topic-partitions", "2"));

    /** What the leaders of other brokers answer. At first they only confirm what a replica's own group has told it. */
    public volatile PartitionLeaders leaders = (keys, _, confirmed) -> asGroupsSay(keys, confirmed);

    /** What the broker's parts run on; a test may look into them. */
    public final FakeConsensus consensus = new FakeConsensus(SELF, true);

    /** What the broker keeps. */
    public final HostedPartitions hosted = new HostedPartitions(this::nanos);

    /** The storage. */
    public final CountingStorage slices;

    /** The metadata. */
    public final ClusterMetadata metadata;

    /** What transports see. */
    public final RequestRouter router = new RequestRouter(() -> false);

    /** What a test needs to install a feature of its own. */
    public final KernelServices kernel;

    /** The internal topics of groups and transactions. */
    public final InternalTopics internalTopics;

    /** What the features have added. */
    public final FeatureContext features;

    /** The jobs of the features. A test that begins one closes it. */
    public final List<Worker> jobs;

    /** How much time has passed for groups that has not passed for others. */
    private final TopicIndex.Source topics;

    private final AtomicLong groupsAhead = new AtomicLong();

    private final LeaderReports reports;
    private final PartitionFactory factory;
    private final FreeSpace freeSpace;
    private final Stepper stepper = new Stepper();
    private final Loop.Driver driver;
    private HostedPartitions running = hosted;
    private PartitionHost host;

    /** A broker that is the only member of its cluster and ready. It has no features. */
    public BrokerWorld() {
        this(new MemoryDisk().open(), FreeSpace.ALWAYS);
    }

    /** The same, on a storage. */
    public BrokerWorld(Storage storage, FreeSpace freeSpace) {
        this(storage, freeSpace, _ -> List.of());
    }

    /** With a consensus that declares these limits. */
    public BrokerWorld(ConsensusLimits limits) {
        this(new MemoryDisk().open(), FreeSpace.ALWAYS, limits, _ -> List.of(), false, FeatureLevel.BASE);
    }

    /** With features, which are made from a monotonic clock that {@link #passForGroups} sets ahead. */
    public BrokerWorld(Function<LongSupplier, List<BrokerFeature>> wanted) {
        this(new MemoryDisk().open(), FreeSpace.ALWAYS, wanted);
    }

    /** With features, on a storage. */
    public BrokerWorld(Storage storage, FreeSpace freeSpace, Function<LongSupplier, List<BrokerFeature>> wanted) {
        this(storage, freeSpace, ALL_ABILITIES, wanted, false, FeatureLevel.BASE);
    }

    /** A broker whose partition host works only inside {@link #settle}, {@link #until}, {@link #result} and the methods that create topics. */
    public static BrokerWorld stepped(Storage storage, FreeSpace freeSpace) {
        return new BrokerWorld(storage, freeSpace, ALL_ABILITIES, _ -> List.of(), true, FeatureLevel.BASE);
    }

    /** A stepped broker whose cluster is at this level instead of {@link FeatureLevel#BASE}. */
    public static BrokerWorld atLevel(FeatureLevel level) {
        return new BrokerWorld(new MemoryDisk().open(), FreeSpace.ALWAYS, ALL_ABILITIES, _ -> List.of(), true, level);
    }

    /** The same, in memory. */
    public static BrokerWorld stepped() {
        return stepped(new MemoryDisk().open(), FreeSpace.ALWAYS);
    }

    private BrokerWorld(
            Storage storage,
            FreeSpace freeSpace,
            ConsensusLimits limits,
            Function<LongSupplier, List<BrokerFeature>> wanted,
            boolean isStepped,
            FeatureLevel level) {
        this.driver = isStepped ? stepper : Loop.Driver.THREADS;
        this.freeSpace = freeSpace;
        slices = new CountingStorage(storage);
        metadata = ClusterMetadata.create(
                slices.storage(),
                consensus,
                new TopicDefaults(true, 1, 1, 2, 2, ConsumerTimes.defaults()),
                TopicConfig.Retention.DEFAULT,
                InstantSource.system());
        metadata.open(List.of(SELF), true);
        Peers peers = new Peers("grpc", new Unreachable(), metadata::image);
        Await.until("the metadata has a leader", metadata::isLeader);
        Map<String, HostPort> endpoints = Map.of(BrokerInfo.RAFT, new HostPort("127.0.0.1", 1));
        List<DescribeFounding.Founder> alone =
                List.of(new DescribeFounding.Founder(SELF, UUID.randomUUID(), endpoints));
        Await.result(metadata.found(alone, level));
        metadata.heardOf(Await.result(metadata.confirmedIndex()));
        ClusterDirectory directory = new ClusterDirectory(SELF, "cluster", metadata, hosted, consensus);
        kernel = KernelServices.of(
                "test",
                directory,
                peers,
                new LeaderTransfers(SELF, metadata, consensus, directory.disks(), hosted.pace(), true),
                new DiskSpace("test", DiskSpace.Probe.of(WORKING_DIRECTORY), 0),
                new BrokerSecurity(SETTINGS, () -> ClusterImage.EMPTY, router::isOpen, InstantSource.system()),
                router,
                BrokerClock.of(InstantSource.system()));
        reports = kernel.reports();
        internalTopics = kernel.internalTopics();
        topics = RequestHandlers.add(
                kernel,
                new BrokerRemoval(
                        SELF,
                        metadata,
                        consensus,
                        peers::topicsOf,
                        _ -> new DescribeLogs.Result("", -1, -1, List.of()),
                        kernel.transfers()::leaveMetadata),
                new BrokerSettings(SETTINGS, BrokerKeys.all()),
                List.of(),
                "file",
                limits,
                false);
        features = new FeatureContext(kernel); // no job of theirs is begun
        wanted.apply(this::nanos)
                .forEach(feature ->
                        feature.create(SETTINGS, TopicDirectory.EMPTY).install(features));
        jobs = features.jobs();
        TransactionCheck transactions = features.find(TransactionCheck.class).orElse(TransactionCheck.NONE);
        factory = new PartitionFactory(
                slices.storage(),
                topic -> TopicConfig.defaults(LogConfig.DEFAULT, MAX_BATCH, TopicConfig.Retention.DEFAULT)
                        .with(metadata.image().configsOf(topic, SELF)),
                new PartitionServices(
                        kernel.clock(),
                        consensus::reachable,
                        () -> Duration.ofDays(1),
                        Background.threads(),
                        freeSpace,
                        transactions,
                        TableBudget.unbounded(),
                        AppendCheck.NONE,
                        AppendGate.OPEN,
                        TieredReads.NONE,
                        features.find(RetentionHolds.class).orElse(RetentionHolds.NONE)),
                internalTopics,
                reports);
        host = newHost();
        router.open(kernel.failures());
    }

    private Map<PartitionKey, DescribeLeaders.Leader> asGroupsSay(Collection<PartitionKey> keys, boolean confirmed) {
        Map<PartitionKey, DescribeLeaders.Leader> answers = new HashMap<>();
        for (PartitionKey key : keys) {
            boolean isNeeded = metadata.image()
                    .topic(key.topic())
                    .filter(topic ->
                            confirmed && !topic.replicas(key.partition()).contains(SELF))
                    .map(topic -> consensus.group(ClusterImage.logId(topic, key.partition())))
                    .filter(FakeGroup::isLearner)
                    .isEmpty();
            DescribeLeaders.Partition partition = new DescribeLeaders.Partition(key.topic(), key.partition());
            answers.put(key, new DescribeLeaders.Leader(partition, isNeeded, 0, List.of(), 0));
        }
        return answers;
    }

    private PartitionHost newHost() {
        Repairs repairs = new Repairs(slices.storage(), InstantSource.system());
        return new PartitionHost(
                SELF,
                metadata,
                consensus,
                slices.storage(),
                factory,
                running,
                repairs,
                freeSpace,
                (keys, replica, confirmed) -> leaders.ask(keys, replica, confirmed),
                kernel.transfers(),
                driver);
    }

    /** Lets the metadata catch up with all that the test has done. In a stepped world, the host then checks every partition and finishes its jobs. */
    public void settle() {
        var _ = Await.outcome(metadata.confirmedIndex()); // queues behind the earlier work of the metadata's thread
        host.wake();
        stepper.settle();
    }

    /** Waits for a condition, and lets a stepped host work meanwhile. */
    public void until(String what, BooleanSupplier condition) {
        stepper.until(what, condition);
    }

    /** Waits for a result, and lets a stepped host work meanwhile. */
    public <T> T result(CompletableFuture<T> future) {
        return stepper.result(future);
    }

    /** Closes all partitions and begins anew with what is stored; what is open then is not in {@link #hosted}. */
    public HostedPartitions restartPartitions() {
        host.close();
        running.all().forEach(HostedPartition::close);
        running = new HostedPartitions();
        host = newHost();
        return running;
    }

    /** Sends a request. */
    public <R extends Response> CompletableFuture<R> send(Request<R> request) {
        return router.submit(request, RequestContext.LOCAL);
    }

    /** Sends what only other brokers may ask. */
    public <R extends Response> CompletableFuture<R> sendAsBroker(Request<R> request) {
        BrokerProof proof =
                metadata.image().secret().map(secret -> secret.proofFor(SELF)).orElse(BrokerProof.NONE);
        return router.submit(request, new RequestContext(Peers.CLIENT_ID, "broker", proof));
    }

    /** Another broker becomes a member if it is none yet, and is reachable. */
    public void join(BrokerId other) {
        if (metadata.image().broker(other).isPresent()) {
            return;
        }
        int port = metadata.image().brokers().size() + 1;
        Map<String, HostPort> endpoints = Map.of(BrokerInfo.RAFT, new HostPort("127.0.0.1", port));
        Await.result(metadata.join(new JoinCluster(
                other,
                UUID.randomUUID(),
                endpoints,
                Optional.empty(),
                FeatureLevel.NEWEST.number(),
                Optional.empty(),
                Optional.empty())));
        consensus.setReachable(Set.of(SELF, other));
    }

    /** Creates a topic. */
    public void createTopic(String name, int partitions) {
        createTopic(name, partitions, 1);
    }

    /** Creates a topic; this broker gets a replica of each partition if it is one of so many. */
    public void createTopic(String name, int partitions, int replicas) {
        result(send(new CreateTopic(name, partitions, replicas, Map.of(), false)));
    }

    /** Creates a topic of one partition that nobody leads yet: the answer, which comes once it can be used, is not waited for. */
    public void beginTopic(String name) {
        var _ = send(new CreateTopic(name, 1, 1, Map.of(), false));
        until(
                "the partition is open",
                () -> hosted.find(name, 0).flatMap(p -> p.replica().status()).isPresent());
    }

    /** Produces and waits; tries again while the partition has no leader, as clients do. */
    public long produce(String topic, int partition, RecordBatch batch) {
        Produce request = new Produce(topic, partition, Acks.ALL, batch, Duration.ofSeconds(20));
        return Await.value(
                "a record is produced",
                () -> send(request)
                        .handle((done, fault) -> {
                            if (fault instanceof RequestException e && e.code() == ErrorCode.NO_LEADER) {
                                return Optional.<Long>empty();
                            }
                            return Optional.of(done.baseOffset());
                        })
                        .join());
    }

    /** The cluster hears that another broker has taken the lead of a topic's first partition, as when the replica here has stopped. */
    public void reportLeader(String topic, BrokerId other) {
        UUID id = metadata.image().topic(topic).orElseThrow().id();
        ReportLeaders report = new ReportLeaders(other, List.of(new ReportLeaders.Led(id, 0, LATER_TERM)));
        Await.result(metadata.reportLeaders(report));
    }

    /** The monotonic clock of the features. */
    public long nanos() {
        return System.nanoTime() + groupsAhead.get();
    }

    /** Creates the groups' topic in the metadata. Without the groups' feature its partitions stay closed. */
    public void createInternalTopic() {
        Await.result(metadata.createInternalTopic(TopicNames.CONSUMER_OFFSETS, 2, FeatureLevel.BASE, "groups"));
    }

    /** Lets time pass for the members of groups, and for changes of leaders. */
    public void passForGroups(Duration time) {
        groupsAhead.addAndGet(time.toNanos());
    }

    /** The group of a partition. */
    public FakeGroup group(String topic, int partition) {
        LogId log = hosted.find(topic, partition).orElseThrow().replica().id();
        return consensus.group(log);
    }

    /** The host of the running partitions. */
    public PartitionHost host() {
        return host;
    }

    @Override
    public void close() {
        host.close();
        running.all().forEach(HostedPartition::close);
        reports.close();
        metadata.close();
    }

    private static final class Unreachable implements ClientTransport {
        @Override
        public Requests broker(HostPort address) {
            return new Requests() {
                @Override
                public <R extends Response> CompletableFuture<R> submit(Request<R> request, RequestContext context) {
                    return CompletableFuture.failedFuture(
                            new RequestException(ErrorCode.UNAVAILABLE, address + " cannot be reached"));
                }
            };
        }

        @Override
        public void close() {
            // there is nothing
        }
    }

    /** A watch of this broker's partitions. */
    public FetchWatch watch() {
        return topics.watches().get();
    }

    /** Records the deletion of a topic that this broker has never heard of, and returns the id of its log. */
    public LogId logOfDeletedTopic() {
        UUID id = new UUID(1, 2);
        Await.result(metadata.change(_ -> List.of(new ClusterRecord.TopicDeleted(id))));
        Await.until(
                "the deletion is known", () -> metadata.image().deletedTopics().contains(id));
        return new LogId("deleted-0." + id.toString().replace("-", ""));
    }
}
