package io.gokafka.broker.feature.share;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Response;
import io.gokafka.broker.coordinator.CoordinatorPartitioner;
import io.gokafka.broker.coordinator.CoordinatorRuntime;
import io.gokafka.broker.request.ClusterCaller;
import io.gokafka.broker.request.Kernel;
import io.gokafka.common.request.CheckShareGroup;
import io.gokafka.common.request.ResetShareStates;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Sends requests to a share group's two coordinators: the group coordinator for its members, and the share coordinator for its state.
 *
 * <p>Threading: thread-safe; blocks.
 */
record CoordinatorClient(Kernel kernel, CoordinatorRuntime<ShareCoordinator> coordinators) {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    static final Duration PAUSE = Duration.ofMillis(20);
    private static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(1);

    /** Sends one request to the share coordinator. Fails with {@code TIMEOUT} as soon as an unresponsive coordinator is replaced. */
    <R extends Response> R askStateOnce(String group, Request<R> request, Duration timeout)
            throws InterruptedException {
        BrokerId leader = stateLeader(group);
        BooleanSupplier leads =
                () -> coordinators.leaderOf(group).map(leader::equals).orElse(true);
        return leader.equals(kernel.self())
                ? askWithoutCancelling(leader, request, timeout)
                : kernel.peers().askWhile(leads, leader, request, timeout);
    }

    /** A local state write continues after a timeout, just as a remote one does. */
    private <R extends Response> R askWithoutCancelling(BrokerId broker, Request<R> request, Duration timeout)
            throws InterruptedException {
        return broker.equals(kernel.self())
                ? kernel.caller().await(kernel.router().submit(request, RequestContext.LOCAL), timeout)
                : kernel.caller().ask(broker, request, timeout);
    }

    private BrokerId stateLeader(String group) {
        return coordinators
                .leaderOf(group)
                .orElseThrow(() -> new RequestException(ErrorCode.NO_LEADER, "its partition has no leader"));
    }

    /**
     * Sends an idempotent request to the share coordinator. Creates the internal topic on first use.
     *
     * @throws RequestException {@code UNAVAILABLE} if no coordinator responds within five seconds
     */
    <R extends Response> R askState(String group, Request<R> request) throws InterruptedException {
        ensureTopic();
        return repeat(
                "the share coordinator",
                Set.of(ErrorCode.TIMEOUT, ErrorCode.INDETERMINATE),
                timeout -> askStateOnce(group, request, timeout));
    }

    /** Sends a reset. It is not retried after an unknown outcome, because the first attempt could arrive after the group has moved on. */
    void reset(ResetShareStates request) throws InterruptedException {
        ensureTopic();
        var _ = repeat(
                "the share coordinator",
                Set.of(),
                _ -> askWithoutCancelling(stateLeader(request.group()), request, TIMEOUT));
    }

    /** Whether a share group exists, according to its coordinator's confirmed state. */
    boolean groupExists(String group) throws InterruptedException {
        return repeat(
                "the group coordinator",
                Set.of(ErrorCode.TIMEOUT, ErrorCode.INDETERMINATE),
                timeout ->
                        askGroupOnce(group, new CheckShareGroup(group), timeout).exists());
    }

    /** Sends one request to the group coordinator. */
    <R extends Response> R askGroupOnce(String group, Request<R> request, Duration timeout)
            throws InterruptedException {
        return kernel.caller().ask(kernel.caller().coordinatorOf(group, timeout), request, timeout);
    }

    /** The group's partition of the internal topic, which must exist. */
    int statePartition(String group) {
        int partitions = kernel.metadata()
                .image()
                .topic(ShareCoordinator.TOPIC)
                .orElseThrow()
                .partitionCount();
        return CoordinatorPartitioner.partitionFor(group, partitions);
    }

    private void ensureTopic() throws InterruptedException {
        if (kernel.metadata().image().topic(ShareCoordinator.TOPIC).isEmpty()) {
            kernel.topicCreation().ensureInternal(ShareCoordinator.TOPIC, RequestContext.LOCAL);
        }
    }

    /** Passes each attempt its timeout. The first ones are short, so that a dead coordinator is abandoned quickly. */
    private static <T> T repeat(String coordinator, Set<ErrorCode> alsoAfter, ClusterCaller.Attempt<T> attempt)
            throws InterruptedException {
        Set<ErrorCode> after = EnumSet.of(ErrorCode.STORAGE_ERROR);
        after.addAll(ClusterCaller.NOT_DONE);
        after.addAll(alsoAfter);
        try {
            return ClusterCaller.retry(
                    TIMEOUT,
                    PAUSE,
                    after,
                    waited -> attempt.run(waited.compareTo(ATTEMPT_TIMEOUT) > 0 ? waited : ATTEMPT_TIMEOUT));
        } catch (RequestException e) {
            throw after.contains(e.code())
                    ? new RequestException(
                            ErrorCode.UNAVAILABLE,
                            coordinator + " is temporarily unavailable; try again: " + e.getMessage())
                    : e;
        }
    }
}
