package io.gokafka.broker.request;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.FindCoordinator;
import io.gokafka.api.request.FindTransactionCoordinator;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Response;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Has another broker tell clients who leads and who coordinates while this broker's metadata replica is stopped, for example by a full disk. Its own
 * metadata would name the old leaders forever, and many clients keep asking the same broker.
 *
 * <p>Threading: thread-safe.
 */
public final class ForwardedLookups {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final Metadata NO_TOPICS = new Metadata(List.of(), false, false);

    private final KernelServices kernel;

    private ForwardedLookups(KernelServices kernel) {
        this.kernel = kernel;
    }

    /** Call after the features have added their handlers. */
    public static void install(KernelServices kernel) {
        ForwardedLookups lookups = new ForwardedLookups(kernel);
        // The other broker would create topics on this broker's behalf, without the client's quota.
        lookups.forward(Metadata.class, each -> new Metadata(each.topics(), each.allTopics(), false, each.topicIds()));
        lookups.forward(FindCoordinator.class, UnaryOperator.identity());
        lookups.forward(FindTransactionCoordinator.class, UnaryOperator.identity());
    }

    private <Q extends Request<R>, R extends Response> void forward(Class<Q> kind, UnaryOperator<Q> forOthers) {
        if (!kernel.router().kinds().contains(kind)) {
            return;
        }
        kernel.router().<Q, R>wrap(kind, local -> {
            BlockingHandler<Q, R> elsewhere = (request, client) -> {
                Optional<R> answer = askAnother(forOthers.apply(request));
                return answer.isPresent() ? answer.get() : kernel.caller().committed(local.handle(request, client));
            };
            return (request, client) -> (isForwarded(client) ? elsewhere : local).handle(request, client);
        });
    }

    private boolean isForwarded(RequestContext client) {
        return !kernel.metadata().replica().takesPart()
                && !client.equals(RequestContext.LOCAL)
                && !kernel.leader().isBroker(client);
    }

    /** Only a broker that follows a metadata leader knows better than this one. */
    private <R extends Response> Optional<R> askAnother(Request<R> request) throws InterruptedException {
        for (BrokerId other : kernel.directory().alive()) {
            try {
                if (!other.equals(kernel.self())
                        && kernel.peers()
                                .ask(other, NO_TOPICS, TIMEOUT)
                                .metadataLeader()
                                .isPresent()) {
                    return Optional.of(kernel.peers().ask(other, request, TIMEOUT));
                }
            } catch (RequestException _) {
                // The next broker may respond.
            }
        }
        return Optional.empty();
    }
}
