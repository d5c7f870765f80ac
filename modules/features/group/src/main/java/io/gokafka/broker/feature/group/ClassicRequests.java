package io.gokafka.broker.feature.group;

import io.gokafka.api.request.ClassicHeartbeat;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.JoinGroup;
import io.gokafka.api.request.LeaveGroup;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.SyncGroup;
import io.gokafka.broker.coordinator.CoordinatorClock;
import io.gokafka.broker.coordinator.CoordinatorResult;
import io.gokafka.broker.feature.group.classic.ClassicRules;
import io.gokafka.broker.feature.group.config.GroupSettings;
import io.gokafka.broker.feature.group.state.Group;
import io.gokafka.broker.feature.group.state.Member;
import io.gokafka.broker.feature.group.state.Outcome;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Routes classic-protocol requests. Those for a consumer-protocol group are handled here, and all others by {@link ClassicCoordinator}.
 *
 * <p>Threading: thread-safe and non-blocking.
 */
final class ClassicRequests {
    private final GroupWriter writer;
    private final ClassicCoordinator classic;
    private final ClassicMembers members;
    private final LeaveDecisions leaving;
    private final Sessions sessions;
    private final CoordinatorClock clock;
    private final Supplier<String> uniqueness;

    /**
     * Creates the instance for one partition.
     *
     * @param uniqueness supplies the unique part of a new member's ID
     */
    ClassicRequests(
            GroupWriter writer,
            ClassicMembers members,
            LeaveDecisions leaving,
            Sessions sessions,
            CoordinatorClock clock,
            Supplier<String> uniqueness) {
        this.writer = writer;
        this.classic = writer.classic();
        this.members = members;
        this.leaving = leaving;
        this.sessions = sessions;
        this.clock = clock;
        this.uniqueness = uniqueness;
    }

    CompletableFuture<JoinGroup.Result> join(JoinGroup request, RequestContext caller) {
        String name = request.group();
        String newId = ClassicRules.newMemberId(request.instanceId().orElse(caller.clientId()), uniqueness.get());
        sessions.onRequest(name, request.memberId());
        return decide(
                name,
                group -> members.join(group, request, caller, newId, clock.millis()),
                response -> {
                    if (response instanceof JoinGroup.Joined joined) {
                        sessions.joined(name, joined.memberId(), request.sessionTimeout());
                    }
                },
                classic.join(request, caller),
                true);
    }

    CompletableFuture<SyncGroup.Result> sync(SyncGroup request) {
        sessions.onRequest(request.group(), request.memberId());
        return decide(
                request.group(),
                group -> Outcome.unchanged(Optional.of(members.sync(group, request))),
                response -> {},
                classic.sync(request),
                true);
    }

    CompletableFuture<ClassicHeartbeat.Result> heartbeat(ClassicHeartbeat request) {
        sessions.onRequest(request.group(), request.memberId());
        return decide(
                request.group(),
                group -> Outcome.unchanged(Optional.of(heartbeat(group, request))),
                response -> {},
                classic.heartbeat(request),
                false);
    }

    CompletableFuture<LeaveGroup.Result> leave(LeaveGroup request) {
        return decide(
                request.group(),
                group -> leaving.leave(group, request, clock.millis()),
                response -> {},
                classic.leave(request),
                true);
    }

    /** A member that is told to rejoin must do so within its rebalance timeout. */
    private ClassicHeartbeat.Result heartbeat(Group group, ClassicHeartbeat request) {
        try {
            return members.heartbeat(group, request);
        } catch (RequestException e) {
            if (e.code() == ErrorCode.REBALANCE_IN_PROGRESS) {
                Duration timeout = group.member(request.memberId())
                        .map(Member::rebalanceTimeout)
                        .orElse(GroupSettings.MAX_REBALANCE_TIMEOUT);
                sessions.mustJoin(group.name(), request.memberId(), timeout);
            }
            throw e;
        }
    }

    /**
     * Checks the group's protocol and handles the request in the same decision.
     *
     * @param byCoordinator handles a consumer-protocol group; returns no response if the group has just become classic
     * @param onResponse receives the coordinator's response once it is committed
     * @param byMembers handles a classic group
     * @param needsConfirmation see {@link CoordinatorResult#unconfirmed}; a successful heartbeat tells the member nothing new, and needs
     *     none
     */
    private <T> CompletableFuture<T> decide(
            String name,
            Function<Group, Outcome<Optional<T>>> byCoordinator,
            Consumer<T> onResponse,
            ClassicCoordinator.Attempt<T> byMembers,
            boolean needsConfirmation) {
        return writer.decider().decide(name, state -> {
            Group group = state.group(name);
            CoordinatorResult<T> result = group.members().isEmpty()
                    ? byMembers.result(state)
                    : writer.result(state, name, byCoordinator.apply(group)).then(response -> {
                        response.ifPresent(onResponse);
                        return response.map(CompletableFuture::completedFuture).orElseGet(byMembers::decide);
                    });
            return needsConfirmation ? result : result.unconfirmed();
        });
    }
}
