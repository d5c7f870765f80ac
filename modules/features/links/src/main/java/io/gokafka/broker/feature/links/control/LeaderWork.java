package io.gokafka.broker.feature.links.control;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Response;
import io.gokafka.broker.request.Kernel;
import java.util.concurrent.CompletableFuture;

/**
 * Work that blocks, and that only the metadata's leader does.
 *
 * @param <R> the answer
 */
@FunctionalInterface
interface LeaderWork<R> {
    R run() throws InterruptedException;

    /** Does the work if this broker leads the metadata; otherwise passes the request on. */
    static <R extends Response> R apply(Kernel kernel, Request<R> request, RequestContext client, LeaderWork<R> work)
            throws InterruptedException {
        return kernel.leader().apply(request, () -> CompletableFuture.completedFuture(uninterrupted(work)), client);
    }

    /** The same for work that changes the metadata. Returns when all healthy brokers act on the change. */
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
