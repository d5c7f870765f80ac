package io.gokafka.broker.metadata.control;

import io.gokafka.api.BrokerId;
import io.gokafka.api.consensus.Consensus;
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
import io.gokafka.api.request.InitProducer;
import io.gokafka.api.request.ListReassignments;
import io.gokafka.api.request.MoveReplicas;
import io.gokafka.api.request.ReassignPartition;
import io.gokafka.api.request.ReportLeaders;
import io.gokafka.api.security.ResourceType;
import io.gokafka.api.security.ScramCredential;
import io.gokafka.api.storage.Storage;
import io.gokafka.broker.config.BrokerConfig.TopicDefaults;
import io.gokafka.broker.limit.FairShares;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterRecord;
import io.gokafka.broker.metadata.ClusterRecord.BrokerRegistered;
import io.gokafka.broker.metadata.ClusterRecord.TopicCreated;
import io.gokafka.broker.metadata.ClusterSecret;
import io.gokafka.broker.metadata.IndexedImage;
import io.gokafka.broker.metadata.MetadataAccess;
import io.gokafka.broker.metadata.SettingRules;
import io.gokafka.broker.metadata.decision.BulkMoveDecisions;
import io.gokafka.broker.metadata.decision.ClusterDecisions;
import io.gokafka.broker.metadata.decision.GroupConfigDecisions;
import io.gokafka.broker.metadata.decision.LevelDecisions;
import io.gokafka.broker.metadata.decision.ReassignmentDecisions;
import io.gokafka.broker.metadata.decision.ReplacementDecisions;
import io.gokafka.broker.metadata.decision.SecurityDecisions;
import io.gokafka.broker.metadata.decision.ThrottleDecisions;
import io.gokafka.broker.metadata.decision.TopicDecisions;
import io.gokafka.broker.partition.replica.Replica;
import io.gokafka.broker.state.Decision;
import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.broker.topic.TopicConfig;
import io.gokafka.common.request.DescribeFounding;
import io.gokafka.common.request.JoinCluster;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The cluster's metadata on this broker. Every broker reads the image, but only the metadata leader makes changes. This class only
 * dispatches: {@link MetadataLog} stores, {@link LatestImage} publishes, and {@link TopicPolicy} and the classes named {@code *Decisions}
 * decide.
 *
 * <p>Threading: safe for use by several threads. Listeners are called on the state's thread and must not block.
 */
public final class ClusterMetadata implements MetadataAccess, AutoCloseable {
    /** The size of the block of producer ids that a broker allocates at a time. */
    public static final int PRODUCER_IDS = ClusterDecisions.PRODUCER_IDS;

    private final InstantSource clock;
    private final Consensus consensus;
    private final TopicDefaults defaults;
    private final TopicConfig.Retention retention;
    private final LatestImage latest = new LatestImage();
    private final FairShares fairShares =
            new FairShares(() -> image().security().acls(), Runtime.getRuntime().maxMemory());
    private final TopicPolicy topics;
    private final MetadataLog log;

    private ClusterMetadata(
            Storage storage,
            Consensus consensus,
            TopicDefaults defaults,
            TopicConfig.Retention retention,
            InstantSource clock) {
        this.clock = clock;
        this.consensus = consensus;
        this.defaults = defaults;
        this.retention = retention;
        this.topics = new TopicPolicy(defaults, retention, consensus::reachable);
        this.log = new MetadataLog(storage, consensus, clock, latest::publish);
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
     * Joins the metadata Raft group.
     *
     * @param voters the group's last known voters, from which an empty replica fetches the log
     * @param mayBeNew false if this broker knows that the cluster already exists, in which case an empty log means that it was lost
     */
    public void open(List<BrokerId> voters, boolean mayBeNew) {
        log.open(voters, mayBeNew);
    }

    /** Sets the listener for the fault that stops the replica. It must not block. Call this before {@link #open}. */
    public void onFault(Consumer<Throwable> listener) {
        log.onFault(listener);
    }

    /**
     * Reopens the log after the replica has stopped. Readers keep the last image until replay has caught up.
     *
     * @param voters the brokers from which to fetch missing entries
     * @param meanwhile runs while the log is closed
     */
    public void reopen(List<BrokerId> voters, Runnable meanwhile) {
        log.reopen(voters, meanwhile);
    }

    @Override
    public List<BrokerId> voters() {
        return log.voters();
    }

    @Override
    public Replica replica() {
        return log.replica();
    }

    @Override
    public ClusterImage image() {
        return latest.get().image();
    }

    @Override
    public IndexedImage latest() {
        return latest.get();
    }

    /**
     * Records that the metadata leader has acknowledged this broker's join since startup; see {@link #isFreshSinceStart}.
     *
     * @param index the metadata commit index at that time
     */
    public void heardOf(long index) {
        latest.heardOf(index);
    }

    @Override
    public boolean isFreshSinceStart() {
        return latest.isFreshSinceStart();
    }

    @Override
    public boolean isLeader() {
        return log.isLeader();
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
        latest.onChange(listener);
    }

    @Override
    public boolean await(Predicate<ClusterImage> wanted, Duration atMost) throws InterruptedException {
        return latest.await(wanted, atMost);
    }

    /** See {@link ClusterDecisions#join}. */
    public CompletableFuture<Long> join(JoinCluster request) {
        return commitIndexAfter(log.decide(state -> ClusterDecisions.join(state, request)));
    }

    /** See {@link ReplacementDecisions#replace}. */
    public CompletableFuture<Long> replace(JoinCluster request, UUID stopped) {
        return commitIndexAfter(log.decide(state -> ReplacementDecisions.replace(state, request, stopped)));
    }

    /** See {@link ClusterDecisions#found}. */
    public CompletableFuture<Boolean> found(List<DescribeFounding.Founder> founders, FeatureLevel level) {
        return log.decide(state -> ClusterDecisions.found(state, founders, level));
    }

    private CompletableFuture<Long> commitIndexAfter(CompletableFuture<Boolean> change) {
        return change.thenCompose(_ -> confirmedIndex());
    }

    @Override
    public CompletableFuture<Long> confirmedIndex() {
        return log.readConfirmed(_ -> replica().commitIndex());
    }

    @Override
    public CompletableFuture<TopicCreated> createTopic(CreateTopic request) {
        return log.decide(state -> topics.createTopic(state, request));
    }

    @Override
    public CompletableFuture<Boolean> checkCopy(CreateTopic request) {
        return log.decide(state -> topics.checkCopy(state, request));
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
        topics.limitPartitions(limit);
    }

    @Override
    public void checkRoomForReplicas(long added) {
        topics.checkRoomForReplicas(image(), added);
    }

    @Override
    public void allowTiering() {
        topics.allowTiering();
    }

    @Override
    public boolean allowsTiering() {
        return topics.hasObjectStore();
    }

    /**
     * Creates an internal topic. Fails with {@code UNSUPPORTED} until the feature level guarantees that every broker supports it.
     *
     * @param since the feature level at which all brokers know the topic
     * @param purpose what the topic is for, as a plural noun phrase for the error message
     */
    public CompletableFuture<TopicCreated> createInternalTopic(
            String name, int partitions, FeatureLevel since, String purpose) {
        CreateTopic request = new CreateTopic(name, partitions, 0, Map.of(), false);
        return log.decide(state -> {
            state.level().require(since, purpose);
            return TopicDecisions.create(state, request, consensus.reachable(), defaults, true);
        });
    }

    @Override
    public CompletableFuture<TopicCreated> createCopy(CreateTopic request, UUID owner, Optional<UUID> sourceTopic) {
        return log.decide(state -> topics.createCopy(state, request, owner, sourceTopic));
    }

    @Override
    public CompletableFuture<TopicCreated> createCopyOnFewerBrokers(
            CreateTopic request, UUID owner, UUID storedTopic, List<Long> storedEnds) {
        return log.decide(state -> topics.createCopyOnFewerBrokers(state, request, owner, storedTopic, storedEnds));
    }

    /** See {@link TopicDecisions#deletable}. Changes nothing. */
    public CompletableFuture<ClusterImage.Topic> checkDeletion(DeleteTopic request) {
        return log.decide(state -> Decision.unchanged(TopicDecisions.deletable(state, request)));
    }

    /** See {@link TopicDecisions#delete}. */
    public CompletableFuture<Boolean> deleteTopic(DeleteTopic request, List<Long> ends) {
        return log.decide(state -> TopicDecisions.delete(state, request, ends));
    }

    /** See {@link TopicDecisions#addPartitions}. */
    public CompletableFuture<CreatePartitions.Result> addPartitions(CreatePartitions request) {
        return log.decide(state -> topics.addPartitions(state, request));
    }

    @Override
    public CompletableFuture<CreatePartitions.Result> growCopy(UUID topic, int total) {
        return log.decide(state -> topics.growCopy(state, topic, total));
    }

    /** See {@code ConfigDecisions.alter}. */
    public CompletableFuture<AlterTopicConfig.Result> alterConfig(AlterTopicConfig request) {
        return log.decide(state -> topics.alterConfig(state, request, clock.millis()));
    }

    @Override
    public CompletableFuture<AlterGroupConfig.Result> alterConfig(AlterGroupConfig request, SettingRules rules) {
        return log.decide(state -> GroupConfigDecisions.alter(
                state, request, rules, fairShares.of(ResourceType.GROUP).ignoringHeap()));
    }

    /** See {@code BrokerConfigDecisions}. */
    public CompletableFuture<AlterBrokerConfig.Result> alterConfig(AlterBrokerConfig request) {
        return log.decide(state -> topics.alterDefaults(state, request));
    }

    @Override
    public CompletableFuture<AlterAcls.Result> alterAcls(AlterAcls request) {
        return log.decide(state -> SecurityDecisions.alter(state, request));
    }

    /** Changes a user. {@code initial} holds the user's credentials from the initial users file, if any. */
    public CompletableFuture<AlterUser.Result> alterUser(AlterUser request, List<ScramCredential> initial) {
        return log.decide(state -> SecurityDecisions.alter(state, request, initial, clock.millis()));
    }

    @Override
    public CompletableFuture<AlterQuotas.Result> alterQuotas(AlterQuotas request) {
        return log.decide(state -> SecurityDecisions.alter(state, request));
    }

    /** See {@link ThrottleDecisions#alter}. */
    public CompletableFuture<AlterThrottle.Result> alterThrottle(AlterThrottle request) {
        return log.decide(state -> ThrottleDecisions.alter(state, request));
    }

    /** See {@link ReassignmentDecisions#reassign}. */
    public CompletableFuture<ReassignPartition.Result> reassign(ReassignPartition request) {
        return log.decide(state -> topics.reassign(state, request));
    }

    /** See {@link BulkMoveDecisions#alter}. */
    public CompletableFuture<AlterReplicationFactor.Result> alterReplicationFactor(AlterReplicationFactor request) {
        return log.decide(state -> topics.alterReplicationFactor(state, request));
    }

    /** See {@link BulkMoveDecisions#move}. */
    public CompletableFuture<MoveReplicas.Result> moveReplicas(MoveReplicas request) {
        return log.decide(state ->
                OperatorPlacements.add(state, request, BulkMoveDecisions.move(state, request, consensus.reachable())));
    }

    @Override
    public ListReassignments.Result reassignments(ListReassignments request) {
        return ReassignmentDecisions.list(image(), request);
    }

    /** Like {@link #reassignments}, but as a linearizable read. Fails with {@code NOT_LEADER} unless this broker is the metadata leader. */
    public CompletableFuture<ListReassignments.Result> confirmedReassignments(ListReassignments request) {
        return log.readConfirmed(state -> ReassignmentDecisions.list(state.view(), request));
    }

    /** See {@link ClusterDecisions#reportLeaders}. */
    public CompletableFuture<ReportLeaders.Result> reportLeaders(ReportLeaders request) {
        return log.decide(state -> ClusterDecisions.reportLeaders(state, request));
    }

    /** See {@link ClusterDecisions#takeProducerIds}. */
    public CompletableFuture<InitProducer.Result> takeProducerIds() {
        return log.decide(ClusterDecisions::takeProducerIds);
    }

    /** See {@link LevelDecisions#raise}. */
    public CompletableFuture<Boolean> raiseLevel(FeatureLevel level, List<BrokerRegistered> asked) {
        return log.decide(state -> LevelDecisions.raise(state, level, asked));
    }

    /** See {@link LevelDecisions#setSecret}. */
    CompletableFuture<Boolean> setSecret(ClusterSecret fresh) {
        return log.decide(state -> LevelDecisions.setSecret(state, fresh));
    }

    @Override
    public CompletableFuture<Boolean> change(Function<ClusterImage, List<ClusterRecord>> changes) {
        return log.decide(state -> ClusterDecisions.decision(changes.apply(state.view()), true));
    }

    /** Saves a snapshot and closes the replica. */
    @Override
    public void close() {
        log.close();
    }
}
