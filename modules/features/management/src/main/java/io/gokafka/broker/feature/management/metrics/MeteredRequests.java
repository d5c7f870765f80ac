package io.gokafka.broker.feature.management.metrics;

import io.gokafka.api.request.Feature;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.Requests;
import io.gokafka.api.request.Response;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Counts a broker's requests. The caller gets the broker's own future, so cancellation still works. */
record MeteredRequests(Requests broker, Meters meters) implements Requests {
    @Override
    public <R extends Response> CompletableFuture<R> submit(Request<R> request, RequestContext context) {
        long start = System.nanoTime();
        CompletableFuture<R> response = broker.submit(request, context);
        var _ = response.whenComplete(
                (result, fault) -> meters.answered(request, System.nanoTime() - start, result, fault));
        return response;
    }

    @Override
    public List<Feature> features() {
        return broker.features();
    }

    @Override
    public boolean isOpen() {
        return broker.isOpen();
    }

    @Override
    public boolean isSuspended() {
        return broker.isSuspended();
    }
}
