package io.gokafka.broker.metadata;

import io.gokafka.api.BrokerId;
import io.gokafka.api.LogId;
import io.gokafka.api.consensus.Consensus;
import io.gokafka.api.consensus.GroupStatus;
import io.gokafka.api.request.AlterAcls;
import io.gokafka.api.request.AlterBrokerConfig;
import io.gokafka.api.request.AlterGroupConfig;
import io.gokafka.api.request.AlterQuotas;
import io.gokafka.api.request.AlterReplicationFactor;
import io.gokafka.api.request.AlterThrottle;
import io.gokafka.api.request.AlterTopicConfig;
import io.gokafka.api.request.AlterUser;
import io.gokafka.api.request.CreatePartitions;
import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.DeleteTopic;
import io.gokafka.api.request.DescribeFounding;
import io.gokafka.api.request.InitProducer;
import io.gokafka.api.request.JoinCluster;
import io.gokafka.api.request.ListReassignments;
import io.gokafka.api.request.MoveReplicas;
import io.gokafka.api.request.ReassignPartition;
import io.gokafka.api.request.ReportLeaders;
import io.gokafka.api.security.ResourceType;
import io.gokafka.api.security.ScramCredential;
import io.gokafka.api.storage.LogConfig;
import io.gokafka.api.storage.ReplicaStore;
import io.gokafka.api.storage.Storage;
import io.gokafka.broker.config.BrokerConfig.TopicDefaults;
import io.gokafka.broker.config.ConsensusNames;
import io.gokafka.broker.limit.FairShares;
import io.gokafka.broker.metadata.ClusterRecord.BrokerRegistered;
import io.gokafka.broker.metadata.ClusterRecord.TopicCreated;
import io.gokafka.broker.partition.Replica;
import io.gokafka.broker.state.Decision;
import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.broker.state.ReplayLog;
import io.gokafka.broker.state.StateMachine;
import io.gokafka.broker.topic.TopicConfig;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * This broker's replica of the cluster's metadata: everyone reads its image; changes are made where it leads.
 *
 * <p>Threading: safe for use by several threads. Listeners are called on the state's thread and must not block.
 */
public final class ClusterMetadata implements MetadataAccess, AutoCloseable {
    private static final System.Logger LOG = System.getLogger(ClusterMetadata.class.getName());

    /** How many producer ids a broker takes at once. */
    public static final int PRODUCER_IDS = ClusterDecisions.PRODUCER_IDS;

    /** All changes are decided one after the other. */
    private static final String KEY = "cluster";

    private final Storage storage;
    private final InstantSource clock;
    private final Consensus consensus;
    private final TopicDefaults defaults;
    private final TopicConfig.Retention retention;
    private final List<Consumer<ClusterImage>> listeners = new CopyOnWriteArrayList<>();
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final FairShares fairShares =
            new FairShares(() -> image().security().acls(), Runtime.getRuntime().maxMemory());
    private volatile PartitionLimit partitionLimit = PartitionLimit.unbounded();
    private volatile boolean hasObjectStore;
    private volatile String consensusName = "";
    private volatile Life life;
    private volatile Consumer<Throwable> onFault = fault -> {};
    private volatile IndexedImage latest = IndexedImage.EMPTY;
    private volatile List<BrokerId> initialVoters = List.of();
    private volatile long heardOfAt;

    private ClusterMetadata(
            Storage storage,
            Consensus consensus,
            TopicDefaults defaults,
            TopicConfig.Retention retention,
            InstantSource clock) {
        this.storage = storage;
        this.clock = clock;
        this.consensus = consensus;
        this.defaults = defaults;
        this.retention = retention;
        this.life = begin();
    }

    /** A replica and what is replayed from it: both begin anew when the log was damaged. */
    private record Life(Replica replica, StateMachine<ClusterState> machine) implements AutoCloseable {
        @Override
        public void close() {
            try {
                machine.close();
            } finally {
                replica.close();
            }
        }
    }

    private Life begin() {
        ReplicaStore store = storage.open(LogId.CLUSTER, LogConfig.DEFAULT);
        try {
            Replica replica = Replica.create(LogId.CLUSTER, store);
            StateMachine<ClusterState> machine = StateMachine.start(
                    new ClusterState(),
                    new ReplayLog(replica),
                    clock,
                    "metadata",
                    (state, index) -> publish(new IndexedImage(state.view(), index)));
            replica.addListener(machine);
            replica.addFaultListener(fault -> onFault.accept(fault));
            return new Life(replica, machine);
        } catch (RuntimeException e) {
            store.close();
            throw e;
        }
    }

    /** Opens the store; nothing is replayed before {@link #open}, except the snapshot. */
    public static ClusterMetadata create(
            Storage storage,
            Consensus consensus,
            TopicDefaults defaults,
            TopicConfig.Retention retention,
            InstantSource clock) {
        return new ClusterMetadata(storage, consensus, defaults, retention, clock);
    }

    @Override
    public TopicConfig.Retention defaultRetention() {
        return retention;
    }

    /**
     * Begins to take part in the group.
     *
     * @param voters those that it was created with, or that it had when this broker heard of them last: whom an empty replica asks for
     *     the log
     * @param mayBeNew false when this broker knows that the cluster has begun: an empty log is a lost one then
     */
    public void open(List<BrokerId> voters, boolean mayBeNew) {
        initialVoters = List.copyOf(voters);
        replica().openPrompt(consensus, initialVoters, () -> mayBeNew);
    }

    /** Is told what stops the replica; the caller's thread must not be held up. Before {@link #open}. */
    public void onFault(Consumer<Throwable> listener) {
        onFault = listener;
    }

    /**
     * Begins anew with the log as it is found then, after the replica has stopped; what is known meanwhile is what was known before.
     *
     * @param voters whom to ask for what is missing
     * @param meanwhile is done while the log is closed
     */
    public void reopen(List<BrokerId> voters, Runnable meanwhile) {
        try {
            life.close();
        } catch (RuntimeException e) {
            LOG.log(Level.DEBUG, "the metadata's replica did not close in good order", e);
        }
        meanwhile.run();
        Life next = begin();
        try {
            initialVoters = List.copyOf(voters);
            next.replica().openPrompt(consensus, initialVoters, () -> false);
            life = next;
        } catch (RuntimeException e) {
            next.close();
            throw e;
        }
    }

    @Override
    public List<BrokerId> voters() {
        return replica()
                .status()
                .map(GroupStatus::voters)
                .filter(voters -> !voters.isEmpty())
                .orElse(initialVoters);
    }

    @Override
    public Replica replica() {
        return life.replica();
    }

    @Override
    public ClusterImage image() {
        return latest.image();
    }

    @Override
    public IndexedImage latest() {
        return latest;
    }

    /**
     * Notes that the cluster has heard of this start of the broker.
     *
     * @param index up to which the metadata was committed then
     */
    public void heardOf(long index) {
        heardOfAt = index;
    }

    @Override
    public boolean isOfThisLife() {
        long index = heardOfAt;
        return index > 0 && latest.index() >= index;
    }

    @Override
    public boolean isLeader() {
        return life.machine().isLeaderReady();
    }

    @Override
    public Optional<BrokerId> leader() {
        return replica().role().leader();
    }

    /** Whether this broker can reach a broker. */
    public boolean reaches(BrokerId broker) {
        return consensus.reachable().contains(broker);
    }

    @Override
    public void onChange(Consumer<ClusterImage> listener) {
        listeners.add(listener);
    }

    @Override
    public boolean await(Predicate<ClusterImage> wanted, Duration atMost) throws InterruptedException {
        long nanos = atMost.toNanos();
        lock.lockInterruptibly();
        try {
            while (!wanted.test(image())) {
                if (nanos <= 0) {
                    return false;
                }
                nanos = changed.awaitNanos(nanos);
            }
            return true;
        } finally {
            lock.unlock();
        }
    }

    /** See {@link ClusterDecisions#join}. */
    public CompletableFuture<Long> join(JoinCluster request) {
        return commitIndexAfter(decide(state -> ClusterDecisions.join(state, request)));
    }

    /** See {@link ReplacementDecisions#replace}. */
    public CompletableFuture<Long> replace(JoinCluster request, UUID stopped) {
        return commitIndexAfter(decide(state -> ReplacementDecisions.replace(state, request, stopped)));
    }

    /** See {@link ClusterDecisions#found}. */
    public CompletableFuture<Boolean> found(List<DescribeFounding.Founder> founders, FeatureLevel level) {
        return decide(state -> ClusterDecisions.found(state, founders, level));
    }

    private CompletableFuture<Long> commitIndexAfter(CompletableFuture<Boolean> change) {
        return change.thenCompose(_ -> confirmedIndex());
    }

    @Override
    public CompletableFuture<Long> confirmedIndex() {
        return life.machine().readConfirmed(_ -> replica().commitIndex());
    }

    @Override
    public CompletableFuture<TopicCreated> createTopic(CreateTopic request) {
        return decide(state -> {
            TopicGuards.checkCreate(state.view(), request.name());
            Decision<TopicCreated> created = create(state, request);
            ConfigDecisions.checkNewValues(
                    Map.of(), request.configs(), state.view().brokerConfigs(), retention);
            return OperatorPlacements.add(state, request, plans(state).created(withinLimit(state, created)));
        });
    }

    @Override
    public CompletableFuture<Boolean> checkCopy(CreateTopic request) {
        return decide(state -> {
            var _ = create(state, request);
            return Decision.unchanged(true);
        });
    }

    private Decision<TopicCreated> create(ClusterState state, CreateTopic request) {
        Decision<TopicCreated> created = TopicDecisions.create(state, request, consensus.reachable(), defaults, false);
        TieringRules.checkChange(Map.of(), request.configs(), hasObjectStore);
        return created;
    }

    @Override
    public int defaultReplicationFactor() {
        return defaults.replicationFactor();
    }

    @Override
    public int defaultPartitions() {
        return defaults.partitions();
    }

    @Override
    public FairShares fairShares() {
        return fairShares;
    }

    void limitPartitions(PartitionLimit limit) {
        partitionLimit = limit;
    }

    @Override
    public void checkRoomForReplicas(long added) {
        partitionLimit.checkTotal(image(), added);
    }

    private Decision<TopicCreated> withinLimit(ClusterState state, Decision<TopicCreated> created) {
        partitionLimit.check(
                state.view(), created.answer().name(), created.answer().initialVoters());
        return created;
    }

    private void checkRoom(ClusterImage image, CreatePartitions request) {
        partitionLimit.check(
                image,
                request.topic(),
                TopicDecisions.addition(image, request, consensus.reachable()).initialVoters());
    }

    /** Names the broker's consensus plugin, before the first request. */
    public void consensusIs(String name) {
        consensusName = name;
    }

    @Override
    public void requireUpgradedConsensus(String what) {
        if (consensusName.equals(ConsensusNames.JGROUPS_RAFT)) {
            image().level().require(FeatureLevel.JGROUPS_RAFT, what + " with consensus=" + consensusName);
        }
    }

    @Override
    public void allowTiering() {
        hasObjectStore = true;
    }

    @Override
    public boolean allowsTiering() {
        return hasObjectStore && image().level().includes(FeatureLevel.TIERING);
    }

    /**
     * Creates an internal topic. Fails with {@code UNSUPPORTED} while a broker of the cluster does not know the topic.
     *
     * @param since the feature level at which all brokers know the topic
     * @param purpose what the topic is for, in the plural; for the message
     */
    public CompletableFuture<TopicCreated> createInternalTopic(
            String name, int partitions, FeatureLevel since, String purpose) {
        CreateTopic request = new CreateTopic(name, partitions, 0, Map.of(), false);
        return decide(state -> {
            state.level().require(since, purpose);
            return TopicDecisions.create(state, request, consensus.reachable(), defaults, true);
        });
    }

    @Override
    public CompletableFuture<TopicCreated> createCopy(CreateTopic request, UUID owner, Optional<UUID> sourceTopic) {
        return decide(state -> withinLimit(
                state,
                CopyDecisions.create(state, owner, sourceTopic, plans(state).created(create(state, request)))));
    }

    @Override
    public CompletableFuture<TopicCreated> createCopyOnFewerBrokers(CreateTopic request, UUID owner, UUID storedTopic) {
        return decide(state -> {
            int brokers = Math.max(1, TopicDecisions.candidates(state.view()).size());
            CreateTopic possible = new CreateTopic(
                    request.name(),
                    request.partitions(),
                    Math.min(request.replicationFactor(), brokers),
                    request.configs(),
                    false);
            TopicCreated placed = create(state, possible).answer();
            TopicCreated topic = new TopicCreated(
                    placed.name(), placed.id(), request.replicationFactor(), placed.configs(), placed.initialVoters());
            return CopyDecisions.create(
                    state, owner, Optional.of(storedTopic), ClusterDecisions.decision(List.of(topic), topic));
        });
    }

    /** See {@link TopicDecisions#delete}. */
    public CompletableFuture<Boolean> deleteTopic(DeleteTopic request) {
        return decide(state -> TopicDecisions.delete(state, request));
    }

    /** See {@link TopicDecisions#addPartitions}. */
    public CompletableFuture<CreatePartitions.Result> addPartitions(CreatePartitions request) {
        return decide(state -> {
            state.view().topic(request.topic()).ifPresent(topic -> TopicGuards.checkAddPartitions(state.view(), topic));
            checkRoom(state.view(), request);
            return OperatorPlacements.add(
                    state,
                    request,
                    plans(state).grown(request, TopicDecisions.addPartitions(state, request, consensus.reachable())));
        });
    }

    @Override
    public CompletableFuture<CreatePartitions.Result> growCopy(UUID topic, int total) {
        return decide(state -> plans(state)
                .grownCopy(
                        topic,
                        total,
                        CopyDecisions.grow(
                                state,
                                topic,
                                total,
                                consensus.reachable(),
                                request -> checkRoom(state.view(), request))));
    }

    /** See {@link ConfigDecisions#alter}. */
    public CompletableFuture<AlterTopicConfig.Result> alterConfig(AlterTopicConfig request) {
        return decide(state -> ConfigDecisions.alter(state, request, retention, clock.millis(), hasObjectStore));
    }

    @Override
    public CompletableFuture<AlterGroupConfig.Result> alterConfig(AlterGroupConfig request, SettingRules rules) {
        return decide(state -> GroupConfigDecisions.alter(
                state, request, rules, fairShares.of(ResourceType.GROUP).ignoringHeap()));
    }

    /** See {@link BrokerConfigDecisions}. */
    public CompletableFuture<AlterBrokerConfig.Result> alterConfig(AlterBrokerConfig request) {
        return decide(state -> plans(state).inherited(request, BrokerConfigDecisions.alter(state, request)));
    }

    @Override
    public CompletableFuture<AlterAcls.Result> alterAcls(AlterAcls request) {
        return decide(state -> SecurityDecisions.alter(state, request));
    }

    /** Changes a user, who may have credentials in the file of initial users. */
    public CompletableFuture<AlterUser.Result> alterUser(AlterUser request, List<ScramCredential> initial) {
        return decide(state -> SecurityDecisions.alter(state, request, initial, clock.millis()));
    }

    @Override
    public CompletableFuture<AlterQuotas.Result> alterQuotas(AlterQuotas request) {
        return decide(state -> SecurityDecisions.alter(state, request));
    }

    /** See {@link ThrottleDecisions#alter}. */
    public CompletableFuture<AlterThrottle.Result> alterThrottle(AlterThrottle request) {
        return decide(state -> ThrottleDecisions.alter(state, request));
    }

    /** See {@link ReassignmentDecisions#reassign}. */
    public CompletableFuture<ReassignPartition.Result> reassign(ReassignPartition request) {
        return decide(state -> OperatorPlacements.add(
                state, request, plans(state).moved(request, ReassignmentDecisions.reassign(state, request))));
    }

    /** See {@link BulkMoveDecisions#alter}. */
    public CompletableFuture<AlterReplicationFactor.Result> alterReplicationFactor(AlterReplicationFactor request) {
        return decide(state -> {
            Decision<AlterReplicationFactor.Result> planned =
                    BulkMoveDecisions.alter(state, request, consensus.reachable());
            partitionLimit.checkMoves(
                    state.view(), request.topic(), planned.answer().moves());
            return plans(state).moved(request, planned);
        });
    }

    /** See {@link BulkMoveDecisions#move}. */
    public CompletableFuture<MoveReplicas.Result> moveReplicas(MoveReplicas request) {
        return decide(state ->
                OperatorPlacements.add(state, request, BulkMoveDecisions.move(state, request, consensus.reachable())));
    }

    @Override
    public ListReassignments.Result reassignments(ListReassignments request) {
        return ReassignmentDecisions.list(image(), request);
    }

    /** The same by a confirmed read; fails with {@code NOT_LEADER} unless this broker leads the metadata. */
    public CompletableFuture<ListReassignments.Result> confirmedReassignments(ListReassignments request) {
        return life.machine().readConfirmed(state -> ReassignmentDecisions.list(state.view(), request));
    }

    /** See {@link ClusterDecisions#reportLeaders}. */
    public CompletableFuture<ReportLeaders.Result> reportLeaders(ReportLeaders request) {
        return decide(state -> ClusterDecisions.reportLeaders(state, request));
    }

    /** See {@link ClusterDecisions#takeProducerIds}. */
    public CompletableFuture<InitProducer.Result> takeProducerIds() {
        return decide(ClusterDecisions::takeProducerIds);
    }

    /** See {@link LevelDecisions#raise}. */
    public CompletableFuture<Boolean> raiseLevel(FeatureLevel level, List<BrokerRegistered> asked) {
        return decide(state -> LevelDecisions.raise(state, level, asked));
    }

    /** See {@link LevelDecisions#setSecret}. */
    CompletableFuture<Boolean> setSecret(ClusterSecret fresh) {
        return decide(state -> LevelDecisions.setSecret(state, fresh));
    }

    @Override
    public CompletableFuture<Boolean> change(Function<ClusterImage, List<ClusterRecord>> changes) {
        return decide(state -> ClusterDecisions.decision(changes.apply(state.view()), true));
    }

    private PlanChecks plans(ClusterState state) {
        return new PlanChecks(state.view(), retention);
    }

    private <T> CompletableFuture<T> decide(Function<ClusterState, Decision<T>> operation) {
        return life.machine().decide(KEY, operation);
    }

    /** A log that is replayed once more says nothing new until it has what was known before. */
    private void publish(IndexedImage now) {
        lock.lock();
        try {
            if (now.index() < latest.index()) {
                return;
            }
            latest = now;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
        listeners.forEach(l -> l.accept(now.image()));
    }

    /** Saves a snapshot and leaves. */
    @Override
    public void close() {
        life.close();
    }
}
