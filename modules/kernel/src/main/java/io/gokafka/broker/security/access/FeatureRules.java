package io.gokafka.broker.security.access;

import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Response;
import io.gokafka.broker.hosting.MissingFeature;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The rights that the requests of features need. A request without a rule is refused.
 *
 * <p>Threading: safe for use by several threads. All rules are added before the broker listens.
 */
public final class FeatureRules {
    /**
     * The rule of one kind of request. Called on the threads of the transports; must not block.
     *
     * @param <Q> the request
     * @param <R> the answer
     */
    @FunctionalInterface
    public interface Rule<Q extends Request<R>, R extends Response> {
        /**
         * Checks the client's rights, passes on what is allowed, and removes from the answer what the client may not see.
         *
         * @throws RequestException when nothing is allowed
         */
        CompletableFuture<R> apply(Q request, Asker who);
    }

    private final Map<Class<?>, Rule<?, ?>> rules = new ConcurrentHashMap<>();

    /** Adds a rule; throws {@link IllegalStateException} when the kind has a rule already. */
    public <Q extends Request<R>, R extends Response> void add(Class<Q> kind, Rule<Q, R> rule) {
        if (rules.putIfAbsent(kind, rule) != null) {
            throw new IllegalStateException(kind.getSimpleName() + " has two rules");
        }
    }

    @SuppressWarnings("unchecked") // add() pairs each kind with a rule of its type
    <R extends Response> CompletableFuture<R> apply(Request<R> request, Asker who) {
        Rule<Request<R>, R> rule = (Rule<Request<R>, R>) rules.get(request.getClass());
        if (rule == null) {
            throw MissingFeature.ofRequest(request.getClass().getSimpleName());
        }
        return rule.apply(request, who);
    }
}
