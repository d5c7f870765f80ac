package io.gokafka.transport.grpc.server;

import io.gokafka.api.BrokerInfo;
import io.gokafka.api.HostPort;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.Fetch;
import io.gokafka.api.request.FindCoordinator;
import io.gokafka.api.request.FindTransactionCoordinator;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Requests;
import io.gokafka.api.request.Response;
import io.gokafka.common.port.UnsentResponses;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BiFunction;

/**
 * The broker as one listener's clients see it. Clients always connect to a broker's {@code grpc} endpoint, so whenever a response refers to
 * a broker, that endpoint is rewritten to the address that this client needs, such as that of the listener with the same name.
 *
 * @param address the address at which a client reaches a broker; empty if it cannot
 */
record ListenerView(Requests broker, BiFunction<BrokerInfo, RequestContext, Optional<HostPort>> address)
        implements Requests {
    @Override
    @SuppressWarnings("unchecked") // a response is replaced by one of its own type
    public <R extends Response> CompletableFuture<R> submit(Request<R> request, RequestContext context) {
        CompletableFuture<R> asked = broker.submit(request, context);
        CompletableFuture<R> answer = new CompletableFuture<>();
        var _ = answer.whenComplete((_, _) -> asked.cancel(true));
        var _ = asked.whenComplete((response, fault) -> {
            if (fault != null) {
                answer.completeExceptionally(translate(fault, context));
            } else if (!answer.complete((R) translate(response, context))) {
                UnsentResponses.discard(broker, request, response, context);
            }
        });
        return answer;
    }

    private Throwable translate(Throwable fault, RequestContext client) {
        Throwable cause = fault instanceof CompletionException ? fault.getCause() : fault;
        return cause instanceof RequestException e && e.failure().leader().isPresent()
                ? translate(e.failure(), client).toException()
                : fault;
    }

    private Response translate(Response response, RequestContext client) {
        return switch (response) {
            case Metadata.Result r ->
                new Metadata.Result(
                        r.clusterId(),
                        r.brokers().stream()
                                .map(each -> translate(each, client))
                                .toList(),
                        r.metadataLeader(),
                        r.metadataVoters(),
                        r.topics(),
                        r.failures(),
                        r.failuresById(),
                        r.clusterName());
            case FindCoordinator.Result r -> new FindCoordinator.Result(translate(r.coordinator(), client));
            case FindTransactionCoordinator.Result r ->
                new FindTransactionCoordinator.Result(translate(r.coordinator(), client));
            case Fetch.Result r ->
                new Fetch.Result(r.partitions().stream()
                        .map(each -> translate(each, client))
                        .toList());
            default -> response;
        };
    }

    private Fetch.PartitionResult translate(Fetch.PartitionResult p, RequestContext client) {
        return new Fetch.PartitionResult(
                p.topic(),
                p.partition(),
                p.failure().map(each -> translate(each, client)),
                p.highWatermark(),
                p.logStartOffset(),
                p.records(),
                p.lastStableOffset(),
                p.aborted(),
                p.topicId());
    }

    private Failure translate(Failure failure, RequestContext client) {
        return new Failure(
                failure.code(),
                failure.message(),
                failure.leader().map(each -> translate(each, client)),
                failure.records());
    }

    /** A broker without the listener has no address for these clients. */
    private BrokerInfo translate(BrokerInfo info, RequestContext client) {
        Map<String, HostPort> endpoints = new HashMap<>(info.endpoints());
        endpoints.remove(Listener.FIRST_ENDPOINT);
        address.apply(info, client).ifPresent(own -> endpoints.put(Listener.FIRST_ENDPOINT, own));
        return new BrokerInfo(info.id(), info.number(), endpoints, info.alive(), info.leaving(), info.rack());
    }
}
