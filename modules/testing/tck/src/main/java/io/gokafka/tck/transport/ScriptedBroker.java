package io.gokafka.tck.transport;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Requests;
import io.gokafka.api.request.Response;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

/** A broker that records its requests, and responds as the test tells it to. */
public final class ScriptedBroker implements Requests {
    private final List<Request<?>> received = new CopyOnWriteArrayList<>();
    private final List<RequestContext> callers = new CopyOnWriteArrayList<>();
    private volatile Function<Request<?>, CompletableFuture<?>> script = request -> CompletableFuture.failedFuture(
            new RequestException(ErrorCode.UNSUPPORTED, "the test has not said what to answer to " + request));

    /** Creates a broker that rejects everything until it is given a response. */
    public ScriptedBroker() {}

    /** Responds to every later request with this. */
    public void answers(Response answer) {
        script = _ -> CompletableFuture.completedFuture(answer);
    }

    /** Responds to every later request with this function's result. */
    public void answersWith(Function<Request<?>, CompletableFuture<?>> next) {
        script = next;
    }

    /** The requests received so far. */
    public List<Request<?>> received() {
        return received;
    }

    /** The contexts of those requests. */
    public List<RequestContext> callers() {
        return callers;
    }

    @Override
    @SuppressWarnings("unchecked") // the test supplies a response of the right type
    public <R extends Response> CompletableFuture<R> submit(Request<R> request, RequestContext context) {
        callers.add(context);
        received.add(request);
        return (CompletableFuture<R>) script.apply(request);
    }
}
