package io.gokafka.broker.feature.share;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.CheckShareGroup;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.FindCoordinator;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.ResetShareStates;
import io.gokafka.api.request.Response;
import io.gokafka.broker.coordinator.CoordinatorPartitioner;
import io.gokafka.broker.coordinator.CoordinatorRuntime;
import io.gokafka.broker.request.KernelServices;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;

/**
 * Sends requests to this broker or to another one, without a check of rights.
 *
 * <p>Threading: safe for use by several threads; blocks.
 */
final class BrokerCalls {
    private static final Duration PATIENCE = Duration.ofSeconds(5);
    private static final Duration ONE_TRY = Duration.ofSeconds(1);
    static final Duration PAUSE = Duration.ofMillis(20);

    private final KernelServices kernel;
    private final CoordinatorRuntime<ShareCoordinator> coordinators;

    BrokerCalls(KernelServices kernel, CoordinatorRuntime<ShareCoordinator> coordinators) {
        this.kernel = kernel;
        this.coordinators = coordinators;
    }

    /** Waits for a future; throws {@link RequestException}, with {@code TIMEOUT} when the time is up. */
    <T> T await(CompletableFuture<T> answer, Duration timeout) throws InterruptedException {
        try {
            return answer.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw kernel.failures().toRequestException(e);
        }
    }

    /** Asks once; throws {@link RequestException}. */
    <R extends Response> R ask(BrokerId broker, Request<R> request, Duration timeout) throws InterruptedException {
        return broker.equals(kernel.self())
                ? await(kernel.router().submit(request, RequestContext.LOCAL), timeout)
                : kernel.peers().ask(broker, request, timeout);
    }

    /** Asks the coordinator of a group's state once. Fails with {@code TIMEOUT} as soon as a silent coordinator is replaced. */
    <R extends Response> R askStateOnce(String group, Request<R> request, Duration timeout)
            throws InterruptedException {
        BrokerId leader = stateLeader(group);
        BooleanSupplier leads =
                () -> coordinators.leaderOf(group).map(leader::equals).orElse(true);
        return leader.equals(kernel.self())
                ? ask(leader, request, timeout)
                : kernel.peers().askWhile(leads, leader, request, timeout);
    }

    private BrokerId stateLeader(String group) {
        return coordinators
                .leaderOf(group)
                .orElseThrow(() -> new RequestException(ErrorCode.NO_LEADER, "it has no leader"));
    }

    /**
     * Asks the coordinator of a group's state something that can be repeated. Creates the internal topic at its first use.
     *
     * @throws RequestException {@code UNAVAILABLE} when no coordinator has answered in five seconds
     */
    <R extends Response> R askState(String group, Request<R> request) throws InterruptedException {
        ensureTopic();
        return repeat(
                "the coordinator of the share group's state",
                Set.of(ErrorCode.TIMEOUT, ErrorCode.INDETERMINATE),
                timeout -> askStateOnce(group, request, timeout));
    }

    /** The same for a reset. After an unknown outcome a reset is not repeated: the first one could arrive after the group has gone on. */
    void reset(ResetShareStates request) throws InterruptedException {
        ensureTopic();
        var _ = repeat(
                "the coordinator of the share group's state",
                Set.of(),
                _ -> ask(stateLeader(request.group()), request, PATIENCE));
    }

    /** Whether a share group exists, by the confirmed state of the group's coordinator. */
    boolean groupExists(String group) throws InterruptedException {
        return repeat(
                "the group's coordinator",
                Set.of(ErrorCode.TIMEOUT, ErrorCode.INDETERMINATE),
                timeout ->
                        askGroupOnce(group, new CheckShareGroup(group), timeout).exists());
    }

    /** Asks the coordinator of a group's members once. */
    <R extends Response> R askGroupOnce(String group, Request<R> request, Duration timeout)
            throws InterruptedException {
        BrokerId broker = ask(kernel.self(), new FindCoordinator(group), timeout)
                .coordinator()
                .id();
        return ask(broker, request, timeout);
    }

    /** The number of the group's partition of the internal topic, which must exist. */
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

    private interface Attempt<T> {
        T run(Duration timeout) throws InterruptedException;
    }

    /** The first attempts are short, so that a coordinator that has stopped is left soon. */
    private static <T> T repeat(String whom, Set<ErrorCode> alsoAfter, Attempt<T> attempt) throws InterruptedException {
        long start = System.nanoTime();
        while (true) {
            Duration waited = Duration.ofNanos(System.nanoTime() - start);
            try {
                return attempt.run(waited.compareTo(ONE_TRY) > 0 ? waited : ONE_TRY);
            } catch (RequestException e) {
                if (!isMisled(e.code()) && !alsoAfter.contains(e.code())) {
                    throw e;
                }
                if (System.nanoTime() - start > PATIENCE.toNanos()) {
                    throw new RequestException(
                            ErrorCode.UNAVAILABLE,
                            whom + " cannot be asked at the moment; try again: " + e.getMessage());
                }
            }
            Thread.sleep(PAUSE);
        }
    }

    private static boolean isMisled(ErrorCode code) {
        return switch (code) {
            case NOT_COORDINATOR, NO_LEADER, NOT_LEADER, UNAVAILABLE, STORAGE_ERROR -> true;
            default -> false;
        };
    }
}
