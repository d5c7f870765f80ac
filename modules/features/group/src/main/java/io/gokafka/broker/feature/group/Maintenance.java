package io.gokafka.broker.feature.group;

import io.gokafka.broker.coordinator.CoordinatorClock;
import io.gokafka.broker.coordinator.CoordinatorErrors;
import io.gokafka.broker.coordinator.LeaderTask;
import io.gokafka.broker.feature.group.consumer.MembershipDecisions;
import io.gokafka.broker.feature.group.state.Group;
import io.gokafka.broker.feature.group.state.GroupRecord;
import io.gokafka.broker.feature.group.state.GroupsState;
import io.gokafka.broker.feature.group.state.Outcome;
import io.gokafka.broker.feature.group.timeout.MemberTimeouts;
import io.gokafka.broker.state.StateOperations;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * A group coordinator's periodic work: removes timed-out members, reacts to topic changes and expires offsets. An unconfirmed read finds
 * the groups that need work, and each group's decision checks again because the group may have changed since.
 *
 * <p>Threading: thread-safe; runs never overlap.
 */
final class Maintenance {
    private static final System.Logger LOG = System.getLogger(Maintenance.class.getName());

    /** Sessions last for seconds, and scanning all members is not free. */
    private static final Duration MEMBERS_INTERVAL = Duration.ofMillis(500);

    /** Offsets are retained for days, and scanning them is expensive. A topic change triggers an earlier scan. */
    private static final Duration OFFSETS_INTERVAL = Duration.ofMinutes(1);

    /** Topics are checked when they change, and also periodically, because an in-flight decision may have seen an older view. */
    private static final Duration TOPICS_INTERVAL = Duration.ofSeconds(5);

    private final GroupWriter writer;
    private final StateOperations<GroupsState> operations;
    private final MembershipDecisions membership;
    private final Migration migration;
    private final OffsetExpiration upkeep;
    private final Sessions sessions;
    private final CoordinatorClock clock;
    private final MemberTimeouts timeouts;
    private final MaintenanceFailures failures = new MaintenanceFailures();
    private final LateTransactions late;
    private final LeaderTask task;
    private final AtomicLong membersDue;
    private final AtomicLong offsetsDue;
    private final AtomicLong topicsDue;
    private final AtomicLong offsetsOfTopicsDue;
    private volatile Set<String> namesSeen = Set.of();
    private volatile Set<String> namesOfOffsets = Set.of();

    Maintenance(
            GroupWriter writer,
            MembershipDecisions membership,
            Migration migration,
            OffsetExpiration upkeep,
            Sessions sessions,
            CoordinatorClock clock,
            MemberTimeouts timeouts) {
        this.writer = writer;
        this.operations = writer.operations();
        this.migration = migration;
        this.membership = membership;
        this.upkeep = upkeep;
        this.sessions = sessions;
        this.clock = clock;
        this.timeouts = timeouts;
        this.task = new LeaderTask(operations, this::maintainAll, Maintenance::report);
        this.late = new LateTransactions(clock);
        this.membersDue = new AtomicLong(clock.deadline(Duration.ZERO));
        this.topicsDue = new AtomicLong(clock.deadline(Duration.ZERO));
        this.offsetsDue = new AtomicLong(clock.deadline(Duration.ZERO));
        this.offsetsOfTopicsDue = new AtomicLong(clock.deadline(Duration.ZERO));
    }

    /** The returned future never fails. */
    CompletableFuture<Void> run() {
        return clock.isPast(membersDue.get()) ? task.run() : CompletableFuture.completedFuture(null);
    }

    private CompletableFuture<Void> maintainAll() {
        membersDue.set(clock.deadline(MEMBERS_INTERVAL));
        return maintainMembers().thenCompose(done -> keepOffsets());
    }

    /** See {@link GroupCoordinator#repair}. */
    void repair(Function<Group, List<GroupRecord>> changes) {
        var _ = operations
                .readUnconfirmed(
                        state -> names(state, group -> !changes.apply(group).isEmpty()))
                .thenCompose(due -> all(
                        due,
                        name -> writer.decide(name, group -> new Outcome<>(changes.apply(group), true))
                                .thenAccept(_ -> {})));
    }

    /** Call after a leadership change, so that the next run does not wait for one from the previous term. */
    void reset() {
        task.abandon();
        failures.forget();
        upkeep.recent().reset();
        membership.topics().rights().retain((_, _) -> false);
        namesSeen = Set.of();
        namesOfOffsets = Set.of();
        topicsDue.set(clock.deadline(Duration.ZERO));
    }

    @SuppressWarnings("ReferenceEquality") // the view returns the same instance until something changes
    private CompletableFuture<Void> maintainMembers() {
        Set<String> names = membership.topics().names();
        boolean topicsToo = names != namesSeen || clock.isPast(topicsDue.get());
        return operations
                .readUnconfirmed(state -> groupsToMaintain(state, topicsToo))
                .thenCompose(groups -> all(groups, this::maintain))
                .thenRun(() -> {
                    if (topicsToo) {
                        topicsSeen(names);
                    }
                });
    }

    private void topicsSeen(Set<String> names) {
        namesSeen = names;
        topicsDue.set(clock.deadline(TOPICS_INTERVAL));
    }

    private List<String> groupsToMaintain(GroupsState state, boolean topicsToo) {
        BiPredicate<String, String> isMember =
                (group, member) -> state.group(group).member(member).isPresent();
        sessions.retain(isMember);
        membership.topics().rights().retain(isMember);
        return state.groups().stream()
                .filter(group -> !overdue(group).isEmpty()
                        || group.header().isUnfinished()
                        || ((topicsToo || group.header().awaitsRevocation()) && membership.isOutdated(group)))
                .map(Group::name)
                .toList();
    }

    /** Visits every member, because this also starts the timers of those that a new leader has not seen. */
    private List<String> overdue(Group group) {
        if (group.members().isEmpty()) {
            return List.of(); // most groups may be abandoned
        }
        return group.members().entrySet().stream()
                .filter(e -> sessions.isOverdue(group.name(), e.getKey(), e.getValue()))
                .map(e -> e.getKey())
                .toList();
    }

    private CompletableFuture<Void> maintain(String name) {
        return writer.<List<String>>decide(name, group -> {
                    List<String> overdue = overdue(group);
                    Outcome<Boolean> outcome = membership.maintain(group, overdue, clock.millis());
                    return migration.downgrading(group, new Outcome<>(outcome.changes(), overdue));
                })
                .thenAccept(removed -> removed.forEach(
                        member -> timeouts.removed(name, member, "did not send a heartbeat or revoke its partitions")));
    }

    /** Deferred work is invisible to clients, because the offsets of a deleted topic are never returned. */
    private CompletableFuture<Void> keepOffsets() {
        Set<String> names = membership.topics().names();
        if (!areOffsetsDue(names)) {
            return CompletableFuture.completedFuture(null);
        }
        return operations
                .readUnconfirmed(state -> {
                    late.report(state);
                    upkeep.recent().beginPass();
                    return names(state, group -> upkeep.isDue(group, clock.millis()));
                })
                .thenCompose(due -> all(due, this::keepOffsets))
                .thenRun(() -> offsetsSeen(names));
    }

    private CompletableFuture<Void> keepOffsets(String group) {
        return writer.decide(group, state -> upkeep.run(state, clock.millis()))
                .thenCompose(done -> done ? CompletableFuture.completedFuture(null) : keepOffsets(group));
    }

    @SuppressWarnings("ReferenceEquality") // as above
    private boolean areOffsetsDue(Set<String> names) {
        return clock.isPast(offsetsDue.get()) || (names != namesOfOffsets && clock.isPast(offsetsOfTopicsDue.get()));
    }

    private void offsetsSeen(Set<String> names) {
        namesOfOffsets = names;
        offsetsDue.set(clock.deadline(OFFSETS_INTERVAL));
        offsetsOfTopicsDue.set(clock.deadline(TOPICS_INTERVAL));
    }

    private static List<String> names(GroupsState state, Predicate<Group> chosen) {
        return state.groups().stream().filter(chosen).map(Group::name).toList();
    }

    private static void report(Throwable cause) {
        LOG.log(
                CoordinatorErrors.isRetriable(cause) ? System.Logger.Level.DEBUG : System.Logger.Level.ERROR,
                "Consumer group maintenance failed and will be retried",
                cause);
    }

    private CompletableFuture<Void> all(List<String> groups, Function<String, CompletableFuture<Void>> work) {
        return CompletableFuture.allOf(groups.stream()
                .map(group -> failures.watch(group, work.apply(group)))
                .toArray(CompletableFuture<?>[]::new));
    }
}
