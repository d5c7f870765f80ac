package io.gokafka.broker.http;

import io.gokafka.common.memory.MemoryAccount;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/** Receives requests from Jetty. Health probes are handled on Jetty's threads, and every other request gets a virtual thread. */
final class Dispatcher extends Handler.Abstract {
    private final HttpHandler handler;
    private final UserShares bodies =
            new UserShares(MemoryAccount.HEAP.pooled("http-requests", HttpLimits.BODIES_BYTES));
    private final UserShares answers =
            new UserShares(MemoryAccount.HEAP.pooled("http-answers", HttpLimits.ANSWERS_BYTES));
    private final ExecutorService threads = Executors.newThreadPerTaskExecutor(
            Thread.ofVirtual().name("http-request-", 0).factory());

    Dispatcher(HttpHandler handler) {
        this.handler = handler;
    }

    @Override
    public boolean handle(Request request, Response response, Callback done) {
        Exchange exchange = new Exchange(request, response, done, bodies);
        Optional<HttpAnswer> ready = request.getHeaders().size() > HttpLimits.MAX_HEADERS
                ? Optional.of(JettyErrorHandler.largeHead())
                : exchange.answerAtOnce(handler);
        if (ready.isPresent() && !exchange.hasBody()) {
            // Go through the queue, so that a connection with many pipelined probes cannot starve the others.
            request.getComponents().getExecutor().execute(() -> exchange.sendAtOnce(ready.get()));
        } else {
            threads.execute(() -> exchange.serve(ready, handler, answers));
        }
        return true;
    }

    /** Interrupts the requests in progress. */
    void endRequests() {
        threads.shutdownNow();
    }
}
