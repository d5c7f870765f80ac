package io.gokafka.broker.feature.links.control;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Response;
import io.gokafka.broker.request.Kernel;
import java.util.concurrent.CompletableFuture;

/**
 * Blocking work that only the metadata leader does.
 *
 * @param <R> the response type
 */
@FunctionalInterface
interface LeaderWork<R> {
    R run() throws InterruptedException;

    /** Does the work if this broker is the metadata leader, and otherwise forwards the request. */
    static <R extends Response> R apply(Kernel kernel, Request<R> request, RequestContext client, LeaderWork<R> work)
            throws InterruptedException {
        return kernel.leader().apply(request, () -> CompletableFuture.completedFuture(uninterrupted(work)), client);
    }

    /** The same for work that changes the metadata. Returns once all healthy brokers have applied the change. */
    static <R extends Response> R change(Kernel kernel, Request<R> request, RequestContext client, LeaderWork<R> work)
            throws InterruptedException {
        return kernel.barrier().change(request, () -> CompletableFuture.completedFuture(uninterrupted(work)), client);
    }

    private static <R> R uninterrupted(LeaderWork<R> work) {
        try {
            return work.run();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RequestException(ErrorCode.INDETERMINATE, "the broker is shutting down");
        }
    }
}
