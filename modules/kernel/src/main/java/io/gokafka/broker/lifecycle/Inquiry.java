package io.gokafka.broker.lifecycle;

import io.gokafka.api.BrokerId;
import io.gokafka.api.HostPort;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.Response;
import io.gokafka.api.transport.ClientTransport;
import io.gokafka.common.time.Deadline;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Queries brokers that may belong to another cluster, and therefore omits this cluster's proof. Thread-safe; blocks. */
record Inquiry(ClientTransport connections) {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /** Queries all addresses in parallel. Brokers that are down, reject the request or do not respond are omitted from the result. */
    <R extends Response> Map<BrokerId, R> ask(Map<BrokerId, HostPort> addresses, Request<R> question)
            throws InterruptedException {
        Map<BrokerId, CompletableFuture<R>> asked = new TreeMap<>();
        Map<BrokerId, R> answers = new TreeMap<>();
        try {
            new TreeMap<>(addresses)
                    .forEach((broker, address) ->
                            asked.put(broker, connections.broker(address).submit(question, RequestContext.LOCAL)));
            Deadline deadline = Deadline.in(TIMEOUT);
            for (var each : asked.entrySet()) {
                try {
                    long left = deadline.remainingNanos();
                    answers.put(each.getKey(), each.getValue().get(left, TimeUnit.NANOSECONDS));
                } catch (ExecutionException | TimeoutException _) {
                    // no response; the caller retries later
                }
            }
        } finally {
            asked.values().forEach(answer -> answer.cancel(true));
        }
        return answers;
    }
}
