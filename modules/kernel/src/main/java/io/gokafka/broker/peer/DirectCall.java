package io.gokafka.broker.peer;

import io.gokafka.api.HostPort;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Response;
import io.gokafka.api.transport.ClientTransport;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Calls a broker by address and without the cluster's proof, for when the metadata is not open yet. Thread-safe. */
public final class DirectCall {
    private DirectCall() {}

    /** Sends a request and waits for the response. Throws {@link RequestException} on any failure. */
    public static <R extends Response> R submit(
            ClientTransport connections, HostPort target, Request<R> request, Duration atMost)
            throws InterruptedException {
        CompletableFuture<R> answer = connections.broker(target).submit(request, RequestContext.LOCAL);
        try {
            return answer.get(atMost.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RequestException refused
                    ? refused
                    : new RequestException(ErrorCode.UNAVAILABLE, String.valueOf(e.getCause()));
        } catch (TimeoutException e) {
            answer.cancel(true);
            throw new RequestException(ErrorCode.TIMEOUT, "no response within " + atMost.toSeconds() + " s");
        }
    }
}
