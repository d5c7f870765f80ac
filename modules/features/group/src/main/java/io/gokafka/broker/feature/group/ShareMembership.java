package io.gokafka.broker.feature.group;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.ShareGroupHeartbeat;
import io.gokafka.broker.coordinator.CoordinatorClock;
import io.gokafka.broker.coordinator.CoordinatorErrors;
import io.gokafka.broker.coordinator.LeaderTask;
import io.gokafka.broker.feature.contract.ShareGroupConfig;
import io.gokafka.broker.feature.group.share.ShareDecisions;
import io.gokafka.broker.feature.group.state.Group;
import io.gokafka.broker.feature.group.state.GroupRecord;
import io.gokafka.broker.feature.group.state.GroupsState;
import io.gokafka.broker.feature.group.state.Outcome;
import io.gokafka.broker.feature.group.timeout.MemberTimeouts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Drives the share groups of one partition: passes requests to {@link ShareDecisions} and removes timed-out members. Deadlines are not
 * stored, so a new leader gives each member a full session.
 *
 * <p>Threading: thread-safe and non-blocking. Errors: see {@link GroupCoordinator}.
 */
final class ShareMembership {
    private static final System.Logger LOG = System.getLogger(ShareMembership.class.getName());
    private static final Duration EXPIRY_INTERVAL = Duration.ofMillis(500);

    private final GroupWriter writer;
    private final ShareDecisions decisions;
    private final Function<String, ShareGroupConfig> configs;
    private final CoordinatorClock clock;
    private final MemberTimeouts timeouts;
    private final OrderingFence fence;
    private final LeaderTask expiry;
    private final Map<MemberKey, Long> deadlines = new ConcurrentHashMap<>();

    /** The groups that are closed to new members, each with the number of operations that need it to stay empty. */
    private final Map<String, Integer> closed = new ConcurrentHashMap<>();

    /** A retried heartbeat waits for the original's decision. Otherwise retries would make a slow group even slower. */
    private final Map<MemberKey, Pending> pending = new ConcurrentHashMap<>();

    private volatile long expiryDue;

    private record MemberKey(String group, String member) {}

    private record Pending(ShareGroupHeartbeat request, CompletableFuture<ShareGroupHeartbeat.Result> response) {}

    ShareMembership(
            GroupWriter writer,
            ShareDecisions decisions,
            Function<String, ShareGroupConfig> configs,
            CoordinatorClock clock,
            MemberTimeouts timeouts) {
        this.writer = writer;
        this.decisions = decisions;
        this.configs = configs;
        this.clock = clock;
        this.timeouts = timeouts;
        this.fence = new OrderingFence(writer, clock);
        this.expiry = new LeaderTask(writer.operations(), this::expireAll, ShareMembership::report);
        this.expiryDue = clock.deadline(Duration.ZERO);
    }

    CompletableFuture<ShareGroupHeartbeat.Result> heartbeat(
            ShareGroupHeartbeat request, RequestContext caller, Runnable beforeCreation) {
        RequestLimits.check(request);
        ShareGroupConfig config = configs.apply(request.group());
        MemberKey key = new MemberKey(request.group(), request.memberId());
        // A slow decision must not time the member out.
        deadlines.computeIfPresent(key, (_, _) -> clock.deadline(config.sessionTimeout()));
        Pending earlier = pending.get(key);
        if (earlier != null && earlier.request.equals(request) && !earlier.response.isDone()) {
            return earlier.response.copy();
        }
        Pending next = new Pending(request, decide(request, caller, config, beforeCreation));
        pending.put(key, next);
        var _ = next.response.whenComplete((_, _) -> pending.remove(key, next));
        return next.response.copy();
    }

    private CompletableFuture<ShareGroupHeartbeat.Result> decide(
            ShareGroupHeartbeat request, RequestContext caller, ShareGroupConfig config, Runnable beforeCreation) {
        return writer.forClient(caller)
                .decideOnState(
                        request.group(),
                        state -> {
                            Group group = state.group(request.group());
                            rejectConsumerGroup(group);
                            if (request.memberEpoch() == ShareGroupHeartbeat.JOIN) {
                                admit(state, group, request.memberId(), beforeCreation);
                            }
                            return decisions.heartbeat(group, request, caller, config.heartbeatInterval());
                        },
                        result -> request.memberEpoch() > ShareGroupHeartbeat.JOIN
                                && result.memberEpoch() == request.memberEpoch());
    }

    /** Fails with {@code UNKNOWN_GROUP} unless the share group exists. */
    CompletableFuture<Void> require(String name) {
        RequestLimits.checkGroup(name);
        return writer.operations()
                .readConfirmed(state -> {
                    requireShareGroup(state.group(name));
                    return true;
                })
                .thenAccept(_ -> {});
    }

    /** Records partitions that no member is fetching from. Additional members get them with their next heartbeats. */
    CompletableFuture<Void> reportStalled(String name, List<TopicPartition> partitions) {
        RequestLimits.checkGroup(name);
        ShareGroupConfig config = configs.apply(name);
        return writer.operations()
                .readUnconfirmed(state -> {
                    decisions.reportStalled(state.group(name), partitions, config);
                    return true;
                })
                .thenAccept(_ -> {});
    }

    /** For each share group, the topics with more than one subscriber. The result may be out of date. */
    CompletableFuture<Map<String, List<String>>> sharedTopics() {
        return writer.operations()
                .readUnconfirmed(state -> state.groups().stream()
                        .filter(group -> group.shareMembers().size() > 1)
                        .collect(Collectors.toMap(Group::name, ShareMembership::sharedTopicsOf)));
    }

    private static List<String> sharedTopicsOf(Group group) {
        Map<String, Integer> subscribers = new TreeMap<>();
        group.shareMembers()
                .values()
                .forEach(member -> member.topics().forEach(topic -> subscribers.merge(topic, 1, Integer::sum)));
        subscribers.values().removeIf(count -> count == 1);
        return List.copyOf(subscribers.keySet());
    }

    /** Creates the group if it is missing, subject to the same limits as a join. */
    CompletableFuture<Void> create(String name, RequestContext caller, Runnable beforeCreation) {
        RequestLimits.checkGroup(name);
        return writer.forClient(caller)
                .decide(name, group -> {
                    if (group.isShare()) {
                        return Outcome.unchanged(true);
                    }
                    beforeCreation.run();
                    return creation(group);
                })
                .thenAccept(_ -> {});
    }

    /** Runs an operation on a group without members, and rejects new members until the operation has ended. */
    <T> CompletableFuture<T> whileEmpty(String name, boolean create, Supplier<CompletableFuture<T>> operation) {
        RequestLimits.checkGroup(name);
        closed.merge(name, 1, Integer::sum);
        return writer.decide(name, group -> create && !group.isShare() ? creation(group) : checkEmpty(group))
                .thenCompose(_ -> operation.get())
                .whenComplete((_, _) -> closed.computeIfPresent(name, (_, count) -> count == 1 ? null : count - 1));
    }

    /** Like {@link #whileEmpty}, for a change of the ordering mode. The group need not exist, and is not created. */
    <T> CompletableFuture<T> changeOrdering(String name, Supplier<CompletableFuture<T>> change) {
        RequestLimits.checkGroup(name);
        return fence.around(name, this::checkNoWorkers, change);
    }

    private void checkNoWorkers(Group group) {
        int workers = group.shareMembers().size();
        if (workers > 0) {
            throw new RequestException(
                    ErrorCode.GROUP_NOT_EMPTY,
                    "cannot change share.ordering.mode while share group " + group.name() + " has connected workers ("
                            + workers + "); stop them first. A crashed worker counts as connected for "
                            + configs.apply(group.name()).sessionTimeout().toSeconds() + " s");
        }
    }

    /** Deletes a group without members. The stored state goes first, so that a failure leaves no state without a group. */
    CompletableFuture<Boolean> delete(String name, Function<String, CompletableFuture<Void>> deleteState) {
        return whileEmpty(
                name,
                false,
                () -> deleteState
                        .apply(name)
                        .thenCompose(_ -> writer.decide(name, group -> {
                            checkEmpty(group);
                            return new Outcome<>(List.of(new GroupRecord.ShareEpoch(name, Optional.empty())), true);
                        })));
    }

    /** Removes the members whose sessions have expired. The returned future never fails. */
    CompletableFuture<Void> tick() {
        return clock.isPast(expiryDue) ? expiry.run() : CompletableFuture.completedFuture(null);
    }

    void onLeadership() {
        expiry.abandon();
        pending.clear();
        deadlines.clear();
        fence.onLeadership();
        decisions.retain(_ -> false);
    }

    private void admit(GroupsState state, Group group, String member, Runnable beforeCreation) {
        boolean isClosed = closed.containsKey(group.name()) || fence.isUp(state, group.name());
        if (isClosed && !group.shareMembers().containsKey(member)) {
            throw new RequestException(
                    ErrorCode.OVERLOADED,
                    "the offsets or ordering mode of share group " + group.name() + " are being changed; try again");
        }
        if (!group.isShare()) {
            beforeCreation.run();
            writer.classic().release(group.name()); // IDs that were offered to classic members
        }
    }

    private Outcome<Boolean> creation(Group group) {
        rejectConsumerGroup(group);
        writer.classic().release(group.name());
        return new Outcome<>(List.of(new GroupRecord.ShareEpoch(group.name(), Optional.of(0))), true);
    }

    private Outcome<Boolean> checkEmpty(Group group) {
        requireShareGroup(group);
        if (!group.shareMembers().isEmpty()) {
            int count = group.shareMembers().size();
            throw new RequestException(
                    ErrorCode.GROUP_NOT_EMPTY,
                    "share group " + group.name() + " has " + count
                            + (count == 1 ? " active member; stop it first" : " active members; stop them first"));
        }
        return Outcome.unchanged(true);
    }

    private void requireShareGroup(Group group) {
        rejectConsumerGroup(group);
        if (!group.isShare()) {
            throw new RequestException(ErrorCode.UNKNOWN_GROUP, "share group " + group.name() + " does not exist");
        }
    }

    private void rejectConsumerGroup(Group group) {
        if (!group.isShare()
                && (!group.isAbsent() || writer.classic().current(group).isPresent())) {
            throw new RequestException(
                    ErrorCode.UNKNOWN_GROUP,
                    "group " + group.name() + " is a consumer group, not a share group; use another name or"
                            + " delete the consumer group");
        }
    }

    private CompletableFuture<Void> expireAll() {
        expiryDue = clock.deadline(EXPIRY_INTERVAL);
        record Overdue(List<MemberKey> members, List<String> fences) {}
        return writer.operations()
                .readUnconfirmed(state -> new Overdue(overdue(state), fence.overdue(state)))
                .thenCompose(overdue -> CompletableFuture.allOf(Stream.concat(
                                overdue.members().stream().map(this::expire),
                                overdue.fences().stream().map(fence::expire))
                        .toArray(CompletableFuture<?>[]::new)));
    }

    /** Also starts the sessions of new members, and forgets former members. */
    private List<MemberKey> overdue(GroupsState state) {
        deadlines
                .keySet()
                .removeIf(key -> !state.group(key.group()).shareMembers().containsKey(key.member()));
        decisions.retain(name -> !state.group(name).shareMembers().isEmpty());
        List<MemberKey> overdue = new ArrayList<>();
        for (Group group : state.groups()) {
            for (String member : group.shareMembers().keySet()) {
                MemberKey key = new MemberKey(group.name(), member);
                if (isOverdue(key)) {
                    overdue.add(key);
                }
            }
        }
        return overdue;
    }

    private boolean isOverdue(MemberKey key) {
        return clock.isPast(deadlines.computeIfAbsent(
                key, _ -> clock.deadline(configs.apply(key.group()).sessionTimeout())));
    }

    private CompletableFuture<Void> expire(MemberKey key) {
        return writer.<Boolean>decide(key.group(), group -> {
                    List<GroupRecord> removal =
                            isOverdue(key) ? ShareDecisions.removal(group, key.member()) : List.of();
                    return new Outcome<>(removal, !removal.isEmpty());
                })
                .thenAccept(removed -> {
                    if (removed) {
                        timeouts.removed(key.group(), key.member(), "did not send a heartbeat");
                    }
                });
    }

    private static void report(Throwable cause) {
        LOG.log(
                CoordinatorErrors.isRetriable(cause) ? System.Logger.Level.DEBUG : System.Logger.Level.ERROR,
                "Failed to remove timed-out share group members; will retry",
                cause);
    }
}
