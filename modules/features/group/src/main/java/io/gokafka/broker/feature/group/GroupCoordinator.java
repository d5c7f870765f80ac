package io.gokafka.broker.feature.group;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.TransactionMarker;
import io.gokafka.api.request.ClassicHeartbeat;
import io.gokafka.api.request.CommitOffsets;
import io.gokafka.api.request.DeleteGroup;
import io.gokafka.api.request.DeleteOffsets;
import io.gokafka.api.request.DescribeGroup;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.FetchOffsets;
import io.gokafka.api.request.GroupHeartbeat;
import io.gokafka.api.request.JoinGroup;
import io.gokafka.api.request.LeaveGroup;
import io.gokafka.api.request.ListGroups;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.ShareGroupHeartbeat;
import io.gokafka.api.request.SyncGroup;
import io.gokafka.api.security.Rights;
import io.gokafka.broker.coordinator.Coordinator;
import io.gokafka.broker.coordinator.CoordinatorClock;
import io.gokafka.broker.coordinator.CoordinatorErrors;
import io.gokafka.broker.coordinator.Decider;
import io.gokafka.broker.coordinator.TopicView;
import io.gokafka.broker.feature.contract.GroupOffsets;
import io.gokafka.broker.feature.group.config.GroupOverrides;
import io.gokafka.broker.feature.group.config.GroupSettings;
import io.gokafka.broker.feature.group.consumer.HeartbeatTimes;
import io.gokafka.broker.feature.group.consumer.MembershipDecisions;
import io.gokafka.broker.feature.group.share.ShareDecisions;
import io.gokafka.broker.feature.group.state.Group;
import io.gokafka.broker.feature.group.state.GroupRecord;
import io.gokafka.broker.feature.group.state.GroupsState;
import io.gokafka.broker.feature.group.state.Outcome;
import io.gokafka.broker.feature.group.state.PartitionSets;
import io.gokafka.broker.feature.group.timeout.MemberTimeouts;
import io.gokafka.broker.feature.group.topics.Topics;
import io.gokafka.broker.partition.write.TransactionCheck;
import io.gokafka.broker.state.StateOperations;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Coordinates the groups of one partition of {@code __consumer_offsets}: the driver around the decisions of this
 * package. It exists on every replica of the partition, and works on the leader.
 *
 * <p>Threading: safe for use by several threads; nothing blocks. Decisions of one group follow one another, those of
 * different groups do not wait for each other.
 *
 * <p>Errors: every future fails with {@link RequestException} and what its method names. All of them may fail with
 * {@code NOT_COORDINATOR} (another broker leads; nothing was done), those that change something with {@code
 * INDETERMINATE} as well (leadership was lost in between; every request here may be made again), and with {@code
 * INVALID_GROUP} or {@code INVALID_REQUEST} when the request says something that is not allowed.
 */
public final class GroupCoordinator implements Coordinator.Transactional {
    private static final CoordinatorErrors ERRORS =
            new CoordinatorErrors("this broker is not the coordinator for the group");

    private final TopicPartition partition;
    private final StateOperations<GroupsState> operations;
    private final CoordinatorClock clock;
    private final GroupWriter writer;
    private final ClassicCoordinator classic;
    private final MembershipDecisions membership;
    private final Migration migration;
    private final OffsetDecisions offsets;
    private final TransactionalCommits transactional;
    private final OffsetRemoval removal;
    private final Descriptions descriptions;
    private final Sessions sessions;
    private final ClassicRequests classicRequests;
    private final Maintenance maintenance;
    private final ShareMembership shares;

    /** Creates the coordinator of one partition. */
    public GroupCoordinator(
            StateOperations<GroupsState> operations,
            TopicView topics,
            GroupSettings settings,
            GroupOverrides overrides,
            CoordinatorClock clock,
            Transactions transactions,
            MemberTimeouts timeouts,
            Rights rights) {
        this(
                operations,
                topics,
                settings,
                overrides,
                clock,
                transactions,
                timeouts,
                rights,
                () -> UUID.randomUUID().toString());
    }

    /** With a source of what tells the ids of members apart. */
    GroupCoordinator(
            StateOperations<GroupsState> operations,
            TopicView view,
            GroupSettings settings,
            GroupOverrides overrides,
            CoordinatorClock clock,
            Transactions transactions,
            MemberTimeouts timeouts,
            Rights rights,
            Supplier<String> uniqueness) {
        this.partition = transactions.partition();
        this.operations = operations;
        this.clock = clock;
        Topics topics = new Topics(view, rights);
        HeartbeatTimes heartbeats = new HeartbeatTimes(overrides, settings);
        this.classic = new ClassicCoordinator(operations, settings, clock, timeouts);
        this.writer = new GroupWriter(
                new Decider<>(operations), classic, settings.bounds().groups(), Optional.empty());
        this.membership = new MembershipDecisions(topics, heartbeats);
        this.migration = new Migration(topics, settings, classic);
        CommitChecks checks = new CommitChecks(classic);
        this.offsets = new OffsetDecisions(topics, settings, checks, transactions.level());
        this.transactional = new TransactionalCommits(writer, offsets, transactions, clock);
        this.removal = new OffsetRemoval(topics, classic);
        this.descriptions = new Descriptions(classic);
        this.sessions = new Sessions(clock, heartbeats::sessionTimeout);
        ClassicMembers members = new ClassicMembers(topics, settings, membership, migration);
        this.classicRequests =
                new ClassicRequests(writer, members, new Leaving(membership, migration), sessions, clock, uniqueness);
        this.maintenance = new Maintenance(
                writer,
                membership,
                migration,
                new OffsetUpkeep(topics, settings, checks, clock),
                sessions,
                clock,
                timeouts);
        this.shares = new ShareMembership(
                writer,
                new ShareDecisions(topics, settings.share().maxMembers(), clock),
                group -> settings.share().configOf(overrides.configsOf(group)),
                clock,
                timeouts);
    }

    /** The partition of {@code __consumer_offsets} that holds these groups. */
    public TopicPartition partition() {
        return partition;
    }

    /**
     * Joins a group, stays in it, leaves it. Fails with {@code UNKNOWN_MEMBER} or {@code FENCED_MEMBER_EPOCH} when the
     * member has to join again, having stopped reading all its partitions.
     *
     * <p>What it asks of a member, beyond {@link GroupHeartbeat}: {@code owned} names a partition from the moment the
     * member has read the answer that assigns it until it has stopped reading it; one that has followed an assignment
     * says so, with {@code owned}, at once; one request is under way at a time.
     */
    public CompletableFuture<GroupHeartbeat.Result> heartbeat(GroupHeartbeat request, RequestContext caller) {
        return ERRORS.translate(() -> {
            Limits.check(request);
            String group = request.group();
            String member = request.memberId();
            sessions.heard(group, member);
            Function<Group, Outcome<GroupHeartbeat.Result>> decision = state ->
                    membership.heartbeat(state, request, caller, sessions.lastOwned(group, member), clock.millis());
            CompletableFuture<GroupHeartbeat.Result> answer = writer.askedBy(caller)
                    .decide(
                            group,
                            state -> request.memberEpoch() == GroupHeartbeat.JOIN
                                    ? migration.upgrading(state, decision)
                                    : migration.downgrading(state, decision.apply(state)),
                            result -> tellsNothingNew(request, result));
            return answer.whenComplete((result, failure) -> {
                if (failure == null && request.memberEpoch() >= GroupHeartbeat.JOIN) {
                    sessions.confirmed(group, member, request.owned().map(PartitionSets::copyOf));
                }
            });
        });
    }

    /** Most heartbeats are answered so. A member that a replaced leader keeps quiet for a moment is still fenced when it commits. */
    private static boolean tellsNothingNew(GroupHeartbeat request, GroupHeartbeat.Result result) {
        return request.memberEpoch() > GroupHeartbeat.JOIN
                && result.memberEpoch() == request.memberEpoch()
                && result.assignment().isEmpty();
    }

    /**
     * Joins a share group, stays in it, or leaves it. {@link ShareGroupHeartbeat} lists the errors.
     *
     * @param beforeCreation runs when the group does not exist yet, and refuses by throwing
     */
    public CompletableFuture<ShareGroupHeartbeat.Result> heartbeat(
            ShareGroupHeartbeat request, RequestContext caller, Runnable beforeCreation) {
        return ERRORS.translate(() -> shares.heartbeat(request, caller, beforeCreation));
    }

    CompletableFuture<ShareGroupHeartbeat.Result> heartbeat(ShareGroupHeartbeat request, RequestContext caller) {
        return heartbeat(request, caller, () -> {});
    }

    CompletableFuture<Void> requireShareGroup(String group) {
        return ERRORS.translate(() -> shares.require(group));
    }

    CompletableFuture<Void> reportStalled(String group, List<TopicPartition> partitions) {
        return ERRORS.translate(() -> shares.reportStalled(group, partitions));
    }

    CompletableFuture<Map<String, List<String>>> sharedTopics() {
        return shares.sharedTopics();
    }

    <T> CompletableFuture<T> whileShareGroupIsEmpty(
            String group, boolean create, Supplier<CompletableFuture<T>> operation) {
        return ERRORS.translate(() -> shares.whileEmpty(group, create, operation));
    }

    <T> CompletableFuture<T> changeOrdering(String group, Supplier<CompletableFuture<T>> change) {
        return ERRORS.translate(() -> shares.changeOrdering(group, change));
    }

    CompletableFuture<Void> createShareGroup(String group, RequestContext caller, Runnable beforeCreation) {
        return ERRORS.translate(() -> shares.create(group, caller, beforeCreation));
    }

    /** Joins a classic group; {@link ClassicCoordinator#join} says how it fails. */
    public CompletableFuture<JoinGroup.Result> join(JoinGroup request, RequestContext caller) {
        return ERRORS.translate(() -> {
            Limits.checkGroup(request.group());
            Reasons.joins(request, caller);
            return classicRequests.join(request, caller);
        });
    }

    /** Asks for the assignment of a member of a classic group; {@link ClassicCoordinator#sync} says how it fails. */
    public CompletableFuture<SyncGroup.Result> sync(SyncGroup request) {
        return ERRORS.translate(() -> {
            Limits.checkGroup(request.group());
            return classicRequests.sync(request);
        });
    }

    /** A sign of life in a classic group; {@link ClassicCoordinator#heartbeat} says how it fails. */
    public CompletableFuture<ClassicHeartbeat.Result> classicHeartbeat(ClassicHeartbeat request) {
        return ERRORS.translate(() -> {
            Limits.checkGroup(request.group());
            return classicRequests.heartbeat(request);
        });
    }

    /** Takes members out of a group; what comes of each is in the answer. The reasons are logged. */
    public CompletableFuture<LeaveGroup.Result> leave(LeaveGroup request, RequestContext caller) {
        return ERRORS.translate(() -> {
            Limits.checkGroup(request.group());
            return classicRequests.leave(request).thenApply(result -> {
                Reasons.left(request, result, caller);
                return result;
            });
        });
    }

    /**
     * Stores offsets. Fails with {@code UNKNOWN_MEMBER} or {@code FENCED_MEMBER_EPOCH} when the member is none or is
     * out of date, {@code GROUP_NOT_EMPTY} when no member is named and the group has some, {@code UNKNOWN_TOPIC} or
     * {@code UNKNOWN_PARTITION} when that is so for all offsets; if it is so for some, the answer says for which.
     *
     * <p>Those of a {@linkplain CommitOffsets#transaction transaction} wait for its end. It may fail as {@link TransactionCheck} says, but not because the
     * group has members.
     */
    public CompletableFuture<CommitOffsets.Result> commit(CommitOffsets request, RequestContext caller) {
        return ERRORS.translate(() -> {
            Limits.check(request);
            return request.transaction()
                    .map(transaction -> transactional.commit(request, transaction, caller))
                    .orElseGet(() -> writer.askedBy(caller)
                            .decide(request.group(), group -> offsets.commit(group, request, clock.millis())));
        });
    }

    /** A commit of this process. */
    CompletableFuture<CommitOffsets.Result> commit(CommitOffsets request) {
        return commit(request, RequestContext.LOCAL);
    }

    /**
     * Makes the offsets valid that wait for the end of a transaction, or drops them. A repetition changes nothing.
     *
     * @return completes when {@link #fetch} tells of it. Fails with {@code NOT_LEADER} or {@code INDETERMINATE}: it is to be tried again then
     */
    @Override
    public CompletableFuture<Void> endTransaction(TransactionMarker marker) {
        return transactional.end(marker);
    }

    /** The offsets that wait for the end of transactions on this replica. Not confirmed: some may have ended, and some may be missing. */
    public CompletableFuture<List<WaitingOffsets>> waitingOffsets() {
        return operations.readUnconfirmed(WaitingOffsets::in);
    }

    GroupWriter writer() {
        return writer;
    }

    @Override
    public RecordBatch forConsumers(RecordBatch stored) {
        return KafkaOffsetsFormat.of(stored);
    }

    CompletableFuture<FetchOffsets.Result> fetch(FetchOffsets request) {
        return query(request.group(), group -> offsets.fetch(group, request));
    }

    CompletableFuture<CoordinatedOffsets> exportOffsets(String name) {
        return query(name, group -> CoordinatedOffsets.of(offsets.export(group), group));
    }

    /** The offsets of all groups that have some, at one moment. */
    CompletableFuture<Map<String, GroupOffsets>> exportAllOffsets() {
        return ERRORS.translate(() -> operations.readConfirmed(state -> state.groups().stream()
                .filter(group -> !group.offsets().isEmpty())
                .collect(Collectors.toMap(Group::name, offsets::export))));
    }

    /** {@code admit} runs where the group's changes are ordered, and refuses by throwing. */
    CompletableFuture<Boolean> importOffsets(
            String name, OffsetImport wanted, OffsetImport.Source source, Runnable admit) {
        return ERRORS.translate(() -> {
            Limits.check(new CommitOffsets(name, Optional.empty(), wanted.put()));
            return writer.decide(name, group -> {
                admit.run();
                return offsets.importOffsets(group, wanted, source, clock.millis());
            });
        });
    }

    /** Stores what a function would change in each group. Does not wait; the caller repeats the call. */
    void repair(Function<Group, List<GroupRecord>> changes) {
        maintenance.repair(changes);
    }

    /** Forgets offsets. Fails with {@code UNKNOWN_GROUP}, or {@code GROUP_NOT_EMPTY} when it is not known what is read. */
    public CompletableFuture<DeleteOffsets.Result> deleteOffsets(DeleteOffsets request) {
        return ERRORS.translate(() -> {
            Limits.check(request);
            return writer.decide(request.group(), group -> removal.delete(group, request));
        });
    }

    /** Describes a group. Fails with {@code UNKNOWN_GROUP}. */
    public CompletableFuture<DescribeGroup.Result> describe(DescribeGroup request) {
        return query(request.group(), descriptions::describe);
    }

    /** Lists the groups of this partition. */
    public CompletableFuture<ListGroups.Result> list() {
        if (!operations.isLeaderReady()) {
            return CompletableFuture.failedFuture(
                    new RequestException(ErrorCode.NOT_COORDINATOR, ERRORS.notCoordinator()));
        }
        return ERRORS.translate(() -> operations.readConfirmed(descriptions::list));
    }

    UsageReader usage() {
        return new UsageReader(operations, descriptions, offsets);
    }

    /**
     * Removes a group and its offsets. Fails with {@code UNKNOWN_GROUP}, or {@code GROUP_NOT_EMPTY} when it has
     * members. A very large group goes in several steps; when it fails in between, a part of the offsets is left, and
     * the request may be made again.
     */
    public CompletableFuture<DeleteGroup.Result> delete(DeleteGroup request) {
        return delete(request, _ -> CompletableFuture.completedFuture(null));
    }

    /** The same, with what deletes the stored state of a share group. */
    CompletableFuture<DeleteGroup.Result> delete(
            DeleteGroup request, Function<String, CompletableFuture<Void>> deleteShareState) {
        return ERRORS.translate(() -> {
            Limits.checkSimpleGroup(request.group());
            String name = request.group();
            return operations
                    .readUnconfirmed(state -> state.group(name).isShare())
                    .thenCompose(isShare -> isShare
                            ? shares.delete(name, deleteShareState).thenApply(_ -> new DeleteGroup.Result())
                            : deleteAll(name));
        });
    }

    /**
     * Removes members that were not heard of for the session timeout or that take longer than their rebalance timeout
     * to give up partitions, follows changes of the topics, and removes offsets that are kept no longer. Does nothing
     * when this replica does not lead, or while the last tick is still at work.
     *
     * @return completes, never with a failure, when it is done: what failed is logged if it matters, and tried again
     *     with the next tick
     */
    @Override
    public CompletableFuture<Void> tick() {
        return CompletableFuture.allOf(maintenance.run(), classic.tick(), shares.tick());
    }

    /**
     * Leadership of the partition came or went: what was known of sessions is void. A new leader gives each member a
     * fresh one.
     */
    @Override
    public void onLeadership(boolean leading) {
        sessions.clear();
        maintenance.reset();
        classic.onLeadership(leading);
        transactional.onLeadership();
        shares.onLeadership();
    }

    private CompletableFuture<DeleteGroup.Result> deleteAll(String name) {
        return writer.decide(name, offsets::delete)
                .thenCompose(
                        done -> done ? CompletableFuture.completedFuture(new DeleteGroup.Result()) : deleteAll(name));
    }

    /** What one reader was told, no later one misses: a leader that is one no more must not answer. */
    private <T> CompletableFuture<T> query(String name, Function<Group, T> query) {
        return ERRORS.translate(() -> {
            Limits.checkSimpleGroup(name);
            return operations.readConfirmed(state -> query.apply(state.group(name)));
        });
    }
}
