package io.gokafka.broker.feature.group;

import io.gokafka.api.request.ClassicHeartbeat;
import io.gokafka.api.request.CommitOffsets;
import io.gokafka.api.request.DescribeGroup;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.GroupState;
import io.gokafka.api.request.JoinGroup;
import io.gokafka.api.request.LeaveGroup;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.SyncGroup;
import io.gokafka.broker.coordinator.CoordinatorClock;
import io.gokafka.broker.coordinator.CoordinatorResult;
import io.gokafka.broker.coordinator.Decider;
import io.gokafka.broker.feature.group.classic.ClassicClock;
import io.gokafka.broker.feature.group.classic.ClassicDescription;
import io.gokafka.broker.feature.group.classic.ClassicGeneration;
import io.gokafka.broker.feature.group.classic.ClassicHeapSize;
import io.gokafka.broker.feature.group.classic.ClassicLimits;
import io.gokafka.broker.feature.group.classic.ClassicRules;
import io.gokafka.broker.feature.group.classic.LiveGroup;
import io.gokafka.broker.feature.group.classic.LiveGroups;
import io.gokafka.broker.feature.group.classic.ParkedRequests;
import io.gokafka.broker.feature.group.config.GroupSettings;
import io.gokafka.broker.feature.group.share.ShareDecisions;
import io.gokafka.broker.feature.group.state.Group;
import io.gokafka.broker.feature.group.state.GroupRecord;
import io.gokafka.broker.feature.group.state.GroupRecordCodec;
import io.gokafka.broker.feature.group.state.GroupsState;
import io.gokafka.broker.feature.group.timeout.MemberTimeouts;
import io.gokafka.broker.state.Decision;
import io.gokafka.broker.state.StateOperations;
import io.gokafka.broker.state.StateRecord;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Drives the classic groups of one partition. {@link LiveGroup} makes the decisions, and this class runs them on the state's thread, stores
 * them and responds. Once the outcome of a write is known, it requests another decision for the group, which settles that write.
 *
 * <p>Threading: thread-safe, except for the methods that are marked for the state's thread. A join or sync may complete long after its
 * decision, and fails with {@code NOT_COORDINATOR} if leadership is lost meanwhile.
 */
final class ClassicCoordinator {
    private static final System.Logger LOG = System.getLogger(ClassicCoordinator.class.getName());

    /** The maximum number of groups that have members or pending member IDs. */
    private static final int MAX_GROUPS = 100_000;

    private final StateOperations<GroupsState> operations;
    private final Decider<GroupsState> decider;
    private final int maxGroups;
    private final LiveGroups groups;
    private final ParkedRequests parked = new ParkedRequests();
    private final AtomicInteger leadership = new AtomicInteger();

    /** Groups with a tick in progress, so that ticks do not pile up behind a slow log. */
    private final Set<String> ticking = ConcurrentHashMap.newKeySet();

    ClassicCoordinator(
            StateOperations<GroupsState> operations,
            GroupSettings settings,
            CoordinatorClock clock,
            MemberTimeouts timeouts) {
        this(operations, settings, clock, timeouts, () -> UUID.randomUUID().toString());
    }

    /** Takes the source of the unique part of member IDs. */
    ClassicCoordinator(
            StateOperations<GroupsState> operations,
            GroupSettings settings,
            CoordinatorClock clock,
            MemberTimeouts timeouts,
            Supplier<String> uniqueness) {
        this.operations = operations;
        this.decider = new Decider<>(operations);
        this.maxGroups = settings.bounds().groups();
        this.groups = new LiveGroups(new ClassicRules(
                settings.classic(),
                settings.maxMembers(),
                new ClassicClock(clock.nanos(), clock::millis),
                timeouts,
                uniqueness));
    }

    /**
     * Joins or rejoins a group. Fails with {@code UNKNOWN_MEMBER}, {@code FENCED_INSTANCE_ID}, {@code INCONSISTENT_GROUP_PROTOCOL}, {@code
     * INVALID_SESSION_TIMEOUT} or {@code GROUP_FULL}, or with {@code REBALANCE_IN_PROGRESS} if the member has sent a newer join.
     */
    Attempt<JoinGroup.Result> join(JoinGroup request, RequestContext caller) {
        Optional<RequestException> rejection = rejection(request);
        return new Attempt<>(request.group(), (state, live) -> {
            rejection.ifPresent(why -> {
                throw why;
            });
            ShareDecisions.rejectIfShare(state.group(request.group()), ErrorCode.INCONSISTENT_GROUP_PROTOCOL);
            if (live.isIdle()) {
                checkRoom(state, request.group(), caller);
            }
            state.checkGrowth(
                    request.group(),
                    ClassicHeapSize.growthBy(
                            request, state.group(request.group()).classic()));
            return live.join(request, caller);
        });
    }

    /**
     * Requests the member's assignment. Fails with {@code UNKNOWN_MEMBER}, {@code FENCED_INSTANCE_ID}, {@code ILLEGAL_GENERATION}, {@code
     * INCONSISTENT_GROUP_PROTOCOL}, {@code REBALANCE_IN_PROGRESS}, {@code RECORD_TOO_LARGE}, or the error of the write.
     */
    Attempt<SyncGroup.Result> sync(SyncGroup request) {
        return new Attempt<>(request.group(), (state, live) -> {
            state.checkGrowth(
                    request.group(),
                    ClassicHeapSize.growthBy(
                            request, state.group(request.group()).classic()));
            return live.sync(request);
        });
    }

    /** Fails with {@code UNKNOWN_MEMBER}, {@code FENCED_INSTANCE_ID}, {@code ILLEGAL_GENERATION}, {@code REBALANCE_IN_PROGRESS}. */
    Attempt<ClassicHeartbeat.Result> heartbeat(ClassicHeartbeat request) {
        return new Attempt<>(
                request.group(), (state, live) -> CompletableFuture.completedFuture(live.heartbeat(request)));
    }

    /** Removes members. The response has a result for each. */
    Attempt<LeaveGroup.Result> leave(LeaveGroup request) {
        return new Attempt<>(request.group(), (state, live) -> CompletableFuture.completedFuture(live.leave(request)));
    }

    /**
     * Removes timed-out members and ends rebalances that have reached their timeout.
     *
     * @return a future that never fails. Failed work is retried, and logged if it matters
     */
    CompletableFuture<Void> tick() {
        if (!operations.isLeaderReady()) {
            // A request may have slipped in while leadership was being lost.
            parked.failAll(notCoordinator());
            return CompletableFuture.completedFuture(null);
        }
        return operations
                .readUnconfirmed(this::due)
                .thenCompose(names ->
                        CompletableFuture.allOf(names.stream().map(this::tick).toArray(CompletableFuture<?>[]::new)))
                .handle((done, failure) -> report(failure));
    }

    /** Discards unstored state and fails waiting requests after a leadership change. */
    void onLeadership(boolean leading) {
        int now = leadership.incrementAndGet();
        parked.failAll(notCoordinator());
        if (!leading) {
            var _ = operations.readUnconfirmed(state -> {
                groups.belongTo(now);
                groups.reportBytes(state.memory()::add);
                return true;
            });
        }
    }

    /** The current generation, including members that are not stored yet; empty unless the group is classic. Call on the state's thread. */
    Optional<ClassicGeneration> current(Group group) {
        return live(group)
                .map(LiveGroup::toGeneration)
                .filter(now -> !now.members().isEmpty())
                .or(group::classic);
    }

    /** The groups in their first rebalance, which have nothing stored yet. Call on the state's thread. */
    Stream<Group> unstored(GroupsState state) {
        groups.belongTo(leadership.get());
        return groups.names().stream()
                .sorted()
                .map(state::group)
                .filter(group -> group.isAbsent() && current(group).isPresent());
    }

    /** The state of a classic group. Call on the state's thread. */
    Optional<GroupState> state(Group group) {
        return current(group)
                .map(now -> live(group)
                        .map(LiveGroup::state)
                        .orElse(now.members().isEmpty() ? GroupState.EMPTY : storedState(group)));
    }

    private GroupState storedState(Group group) {
        return groups.rebalancesSoon(group.name()) ? GroupState.PREPARING_REBALANCE : GroupState.STABLE;
    }

    /** The description of a classic group. Call on the state's thread. */
    Optional<DescribeGroup.Result> describe(Group group) {
        return current(group)
                .map(now -> ClassicDescription.of(group.name(), state(group).orElse(GroupState.EMPTY), now));
    }

    /**
     * Rejects a commit from outside the current generation, and a non-transactional one from a member without an assignment. Call on the
     * state's thread.
     */
    void checkCommit(Group group, Optional<CommitOffsets.Member> member, boolean inTransaction) {
        LiveGroup live = open(group);
        boolean nobody = live.toGeneration().members().isEmpty() && group.isAbsent();
        if (nobody && member.filter(m -> m.epoch() >= 0).isPresent()) {
            groups.close(live);
            throw new RequestException(ErrorCode.ILLEGAL_GENERATION, "group " + group.name() + " does not exist");
        }
        try {
            live.checkCommit(member, inTransaction);
        } finally {
            groups.close(live);
        }
    }

    /**
     * Drops the unstored state of a group that has left the classic protocol, and tells waiting members to rejoin. Call on the state's
     * thread.
     */
    void release(String group) {
        groups.belongTo(leadership.get());
        groups.release(group);
    }

    /** Schedules a rebalance for a group that has just become classic. Call on the state's thread. */
    void rebalanceSoon(String group) {
        groups.belongTo(leadership.get());
        groups.rebalanceSoon(group);
    }

    /** The number of parked requests, for tests. */
    int waiting() {
        return parked.count();
    }

    /** The number of groups with unstored state, for tests. */
    int known() {
        return groups.size();
    }

    /** A request to a classic group, or its tick. */
    @SuppressWarnings("FutureReturnValueIgnored") // the result hands the future on
    final class Attempt<R> {
        private final String name;
        private final BiFunction<GroupsState, LiveGroup, CompletableFuture<R>> step;

        private Attempt(String name, BiFunction<GroupsState, LiveGroup, CompletableFuture<R>> step) {
            this.name = name;
            this.step = step;
        }

        /** Call on the state's thread, in a decision about a group that is classic or does not exist yet. */
        CoordinatorResult<R> result(GroupsState state) {
            LiveGroup live = open(state.group(name));
            try {
                CompletableFuture<R> response = parked.add(step.apply(state, live));
                Optional<ClassicGeneration> change = live.toStore();
                CoordinatorResult<R> result = CoordinatorResult.deferred(records(name, change), () -> response);
                return change.isPresent()
                        ? result.whenSettled(failure -> settle(name, failure.map(ClassicCoordinator::rejection)))
                        : result;
            } finally {
                groups.close(live);
                groups.reportBytes(state.memory()::add);
            }
        }

        /** Runs as a separate decision, which fails if the group has switched to the consumer protocol by then. */
        CompletableFuture<R> decide() {
            return decider.decide(name, state -> {
                if (!state.group(name).members().isEmpty()) {
                    throw new RequestException(
                            ErrorCode.REBALANCE_IN_PROGRESS, "group " + name + " has just changed; rejoin the group");
                }
                return result(state);
            });
        }
    }

    private static Optional<RequestException> rejection(JoinGroup request) {
        try {
            ClassicLimits.check(request);
            return Optional.empty();
        } catch (RequestException e) {
            return Optional.of(e);
        }
    }

    /** A new group counts against the limit from its first join, although it is only stored with its first assignment. */
    private void checkRoom(GroupsState state, String name, RequestContext caller) {
        if (groups.size() > MAX_GROUPS) {
            throw new RequestException(
                    ErrorCode.OVERLOADED,
                    "more than " + MAX_GROUPS + " groups are active on this coordinator; try again later");
        }
        long stored = state.groups().size();
        // The live groups include the new group.
        LongPredicate hasRoom = live -> state.memory().hasRoomForKey(name, stored + live - 1, maxGroups);
        if (state.group(name).isAbsent()
                && !hasRoom.test(groups.size()) // otherwise there is no need to count
                && !hasRoom.test(groups.count(known -> state.group(known).isAbsent()))) {
            throw GroupWriter.full(name, maxGroups);
        }
        state.admit(name, caller);
    }

    private static List<StateRecord> records(String name, Optional<ClassicGeneration> change) {
        return change.stream()
                .map(generation -> GroupRecordCodec.encode(new GroupRecord.Classic(name, Optional.of(generation))))
                .toList();
    }

    /** Completes the requests that were waiting for a write, now that it has succeeded or failed. */
    private void settle(String name, Optional<RequestException> failure) {
        var _ = operations
                .decide(name, state -> {
                    groups.belongTo(leadership.get());
                    groups.get(name).ifPresent(live -> {
                        live.settle(state.group(name).classic(), failure);
                        groups.close(live);
                    });
                    return Decision.unchanged(true);
                })
                .handle((done, trouble) -> report(trouble));
    }

    private List<String> due(GroupsState state) {
        groups.belongTo(leadership.get());
        groups.reportBytes(state.memory()::add);
        groups.load(() -> state.groups().stream()
                .filter(g -> g.classic().filter(c -> !c.members().isEmpty()).isPresent())
                .map(Group::name));
        return groups.due().stream()
                .filter(name -> state.group(name).members().isEmpty()) // otherwise the consumer protocol maintains it
                .toList();
    }

    private CompletableFuture<Boolean> tick(String name) {
        if (!ticking.add(name)) {
            return CompletableFuture.completedFuture(false);
        }
        Attempt<Boolean> attempt = new Attempt<>(name, (state, live) -> {
            live.tick();
            return CompletableFuture.completedFuture(true);
        });
        return decider.decide(
                        name,
                        state -> state.group(name).members().isEmpty()
                                ? attempt.result(state)
                                : CoordinatorResult.unchanged(false)) // the consumer protocol maintains it
                .whenComplete((done, failure) -> ticking.remove(name));
    }

    private LiveGroup open(Group group) {
        groups.belongTo(leadership.get());
        return groups.open(group.name(), group.classic());
    }

    private Optional<LiveGroup> live(Group group) {
        groups.belongTo(leadership.get());
        return groups.get(group.name());
    }

    private static @Nullable Void report(@Nullable Throwable failure) {
        if (failure != null) {
            RequestException cause = rejection(failure);
            LOG.log(
                    cause.code().isRetriable() ? Level.DEBUG : Level.ERROR,
                    "Classic group maintenance failed and will be retried",
                    failure);
        }
        return null;
    }

    private static RequestException rejection(Throwable failure) {
        return switch (failure) {
            case CompletionException e when e.getCause() != null -> rejection(e.getCause());
            case RequestException e when e.code() == ErrorCode.NOT_LEADER -> notCoordinator();
            case RequestException e -> e;
            default -> new RequestException(ErrorCode.INTERNAL, "internal broker error: " + failure);
        };
    }

    private static RequestException notCoordinator() {
        return new RequestException(ErrorCode.NOT_COORDINATOR, "this broker is not the coordinator for the group");
    }
}
