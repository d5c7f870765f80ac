package io.gokafka.broker.feature.balance;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.AlterBalance;
import io.gokafka.api.request.DescribeBalance;
import io.gokafka.api.request.DrainBroker;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.PinPartitions;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Response;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.Right;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterRecord;
import io.gokafka.broker.request.Kernel;
import io.gokafka.broker.request.RequestRouter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;

/** Handles rebalancing, repair and drain requests, locally or through the metadata leader. Thread-safe. */
record BalanceHandlers(Kernel kernel, BalanceJob job) {
    private static final Duration POLL_TIMEOUT = Duration.ofMillis(700);

    void addTo(RequestRouter router) {
        router.addBlocking(DescribeBalance.class, this::describe);
        router.addBlocking(
                AlterBalance.class,
                (request, client) -> change(request, client, BalanceDecisions::alter, new AlterBalance.Result()));
        router.addBlocking(
                PinPartitions.class,
                (request, client) -> change(request, client, BalanceDecisions::pin, new PinPartitions.Result()));
        router.addBlocking(
                DrainBroker.class,
                (request, client) -> change(request, client, BalanceDecisions::drain, new DrainBroker.Result()));
    }

    /** See {@link io.gokafka.broker.feature.contract.BalanceReport}. */
    Optional<DescribeBalance.Result> report() throws InterruptedException {
        Optional<BrokerId> leader = kernel.metadata().leader();
        if (leader.isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(
                    leader.get().equals(kernel.self())
                            ? job.describe()
                            : kernel.caller().ask(leader.get(), new DescribeBalance(false), POLL_TIMEOUT));
        } catch (RequestException e) {
            return Optional.empty();
        }
    }

    private <Q extends Request<R>, R extends Response> R change(
            Q request, RequestContext client, BiFunction<ClusterImage, Q, List<ClusterRecord>> decision, R done)
            throws InterruptedException {
        return kernel.barrier()
                .change(
                        request,
                        () -> kernel.metadata()
                                .change(image -> decision.apply(image, request))
                                .thenApply(_ -> done),
                        client);
    }

    /** Like the status, the steps omit topics that the client is denied access to. */
    private DescribeBalance.Result describe(DescribeBalance request, RequestContext client)
            throws InterruptedException {
        DescribeBalance.Result all = kernel.leader().apply(request, () -> describeHere(request), client);
        List<DescribeBalance.Step> visible = all.steps().stream()
                .filter(step -> !kernel.security()
                        .ports()
                        .rights()
                        .isDenied(
                                client,
                                Right.topic(Operation.DESCRIBE, step.partition().topic())))
                .toList();
        return new DescribeBalance.Result(
                all.mode(),
                all.activity(),
                all.isAtRest(),
                all.attention(),
                all.drained(),
                all.lost(),
                all.pinned(),
                all.isRepairBlocked(),
                all.left(),
                visible);
    }

    private CompletableFuture<DescribeBalance.Result> describeHere(DescribeBalance request) {
        try {
            return CompletableFuture.completedFuture(request.dryRun() ? job.dryRun() : job.describe());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RequestException(ErrorCode.UNAVAILABLE, "the broker is shutting down");
        }
    }
}
