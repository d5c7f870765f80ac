package io.gokafka.broker.feature.rest;

import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Requests;
import io.gokafka.api.request.Response;
import io.gokafka.broker.http.Delivery;
import io.gokafka.broker.http.HttpRequest;
import io.gokafka.broker.http.JsonBody;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;

/**
 * One authenticated request. Single-threaded.
 *
 * @param name the queue or topic in the path
 * @param broker this broker, behind its ACLs, quotas and metrics
 */
record RestCall(HttpRequest http, String name, RequestContext client, Requests broker) {
    /** Work on this many bytes takes less time than a switch to another thread and back. */
    private static final int CHEAP_BYTES = 8 << 10;

    /** Sends a request to this broker on the client's behalf, and waits for the response. */
    <R extends Response> R ask(Request<R> request) throws InterruptedException {
        return await(broker.submit(request, client));
    }

    /** Waits for a response, and cancels the request if the thread is interrupted. */
    static <R> R await(CompletableFuture<R> response) throws InterruptedException {
        try {
            return response.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RequestException rejected
                    ? rejected
                    : new IllegalStateException(e.getCause());
        } finally {
            response.cancel(true);
        }
    }

    Delivery delivery() {
        return http.peer().delivery();
    }

    /** Waits for the body, of up to 2 MiB. Call this or {@link #fields} once. */
    byte[] body() {
        return http.body().get();
    }

    /** Waits for the body, and parses it as an object that has no other fields than these. */
    Fields fields(String... known) {
        byte[] body = body();
        return Fields.of(compute(body.length, () -> JsonBody.parse(body)), "", known);
    }

    /** Runs work that is linear in {@code bytes}. Large work moves to a platform thread, so that it cannot delay Raft's virtual threads. */
    <T> T compute(long bytes, Supplier<T> work) {
        return bytes <= CHEAP_BYTES ? work.get() : http.peer().compute(work);
    }
}
