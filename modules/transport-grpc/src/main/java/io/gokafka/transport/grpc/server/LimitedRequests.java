package io.gokafka.transport.grpc.server;

import io.gokafka.api.request.Fetch;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.Requests;
import io.gokafka.api.request.Response;
import java.util.concurrent.CompletableFuture;

/** Caps fetch requests at this listener's response size limit, since a fetch may always return less than was requested. */
record LimitedRequests(Requests broker, int maxFetchBytes) implements Requests {
    @Override
    @SuppressWarnings("unchecked") // a fetch is replaced by a fetch
    public <R extends Response> CompletableFuture<R> submit(Request<R> request, RequestContext context) {
        return request instanceof Fetch fetch
                ? (CompletableFuture<R>) broker.submit(fetch.withMaxBytes(maxFetchBytes), context)
                : broker.submit(request, context);
    }
}
