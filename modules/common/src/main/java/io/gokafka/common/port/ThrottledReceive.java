package io.gokafka.common.port;

import io.gokafka.api.access.Quotas;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Job;
import io.gokafka.api.request.ReceiveJobs;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Requests;
import io.gokafka.api.request.SettleJobs;
import io.gokafka.api.security.QuotaType;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Applies quotas to one {@link ReceiveJobs}. Received jobs are locked, so the response is never delayed. Instead, the client's next receive
 * pays for their bytes by spending part of its wait before it looks for jobs. Its settlements do not wait, and it can be canceled meanwhile.
 */
final class ThrottledReceive {
    private static final ReceiveJobs.Result EMPTY = new ReceiveJobs.Result(List.of(), List.of());

    private final Requests broker;
    private final Quotas quotas;
    private final ReceiveJobs request;
    private final RequestContext client;
    private final CompletableFuture<ReceiveJobs.Result> response = new CompletableFuture<>();

    ThrottledReceive(Requests broker, Quotas quotas, ReceiveJobs request, RequestContext client) {
        this.broker = broker;
        this.quotas = quotas;
        this.request = request;
        this.client = client;
    }

    CompletableFuture<ReceiveJobs.Result> start() {
        if (request.maxWait().isNegative() || request.maxWait().compareTo(ReceiveJobs.MAX_WAIT) > 0) {
            return broker.submit(request, client); // which rejects it
        }
        int allowed = Math.max(
                ThrottledRequests.MAX_WAIT_MILLIS, (int) request.maxWait().toMillis());
        int millis = quotas.use(client, QuotaType.CONSUMER_BYTE_RATE, 0);
        if (millis <= allowed) {
            millis = Math.max(millis, quotas.reserve(client, QuotaType.REQUEST_PERCENTAGE, 1, allowed));
        }
        if (millis == 0) {
            return receive(request);
        }
        settleThenWait(millis, millis <= allowed);
        return response;
    }

    private void settleThenWait(int millis, boolean getsTurn) {
        if (request.settlements().isEmpty()) {
            await(millis, getsTurn);
            return;
        }
        if (!getsTurn) {
            quotas.use(client, QuotaType.REQUEST_PERCENTAGE, 1);
        }
        then(broker.submit(new SettleJobs(request.queue(), request.settlements()), client), settled -> {
            if (settled.failures().isEmpty()) {
                await(millis, getsTurn);
            } else {
                response.complete(new ReceiveJobs.Result(List.of(), settled.failures()));
            }
        });
    }

    private void await(int millis, boolean getsTurn) {
        if (getsTurn) {
            Duration left = Duration.ofMillis(Math.max(0, request.maxWait().toMillis() - millis));
            ReceiveJobs rest = new ReceiveJobs(request.queue(), request.maxJobs(), left, request.lock(), List.of());
            after(millis, () -> then(receive(rest), this::respond));
        } else if (request.maxWait().isPositive()) {
            after(request.maxWait().toMillis(), () -> response.complete(EMPTY));
        } else {
            // An immediate empty response would look like an empty queue.
            response.completeExceptionally(new RequestException(
                    ErrorCode.OVERLOADED,
                    "the client exceeded its quota and is throttled for " + millis + " ms; try again after that"));
        }
    }

    private CompletableFuture<ReceiveJobs.Result> receive(ReceiveJobs receive) {
        CompletableFuture<ReceiveJobs.Result> received = broker.submit(receive, client);
        var _ = received.thenAccept(result -> quotas.use(
                client,
                QuotaType.CONSUMER_BYTE_RATE,
                result.jobs().stream().mapToLong(Job::sizeInBytes).sum()));
        return received;
    }

    private void respond(ReceiveJobs.Result result) {
        if (!response.complete(result)) {
            UnsentResponses.discard(broker, request, result, client);
        }
    }

    private void after(long millis, Runnable next) {
        then(
                new CompletableFuture<Boolean>().completeOnTimeout(true, millis, TimeUnit.MILLISECONDS),
                _ -> Thread.startVirtualThread(next));
    }

    /** Passes a step's failure on to the response, and the response's cancellation back to the step. */
    private <T> void then(CompletableFuture<T> step, Consumer<T> next) {
        var _ = response.whenComplete((_, _) -> step.cancel(true));
        var _ = step.whenComplete((result, fault) -> {
            if (fault == null) {
                next.accept(result);
            } else {
                response.completeExceptionally(fault);
            }
        });
    }
}
