package io.gokafka.broker.security.access;

import io.gokafka.api.request.BrokerProof;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Feature;
import io.gokafka.api.request.InternalCall;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Requests;
import io.gokafka.api.request.Response;
import io.gokafka.api.security.Session;
import io.gokafka.api.transport.TopicDirectory;
import io.gokafka.broker.peer.Peers;
import io.gokafka.common.request.ContactBroker;
import io.gokafka.common.request.DescribeFounding;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** Wraps the broker with authorization. Every request from every port passes through here. */
public final class GuardedRequests implements Requests {
    private final Requests broker;
    private final BooleanSupplier hasMetadata;
    private final Authorizer authorizer;
    private final RequestRules rules;
    private final Predicate<RequestContext> isPeer;

    /**
     * Guards a broker.
     *
     * @param hasMetadata whether the broker's ACLs are current, which they can be before it is open to clients
     * @param autoCreate whether topics are created automatically on first use
     * @param isPeer whether a request carries another broker's proof
     */
    public GuardedRequests(
            Requests broker,
            BooleanSupplier hasMetadata,
            Authorizer authorizer,
            FeatureRules features,
            TopicDirectory topics,
            boolean autoCreate,
            Predicate<RequestContext> isPeer) {
        this.broker = broker;
        this.hasMetadata = hasMetadata;
        this.authorizer = authorizer;
        this.rules = new RequestRules(new TopicRules(topics, autoCreate), features);
        this.isPeer = isPeer;
    }

    @Override
    @SuppressWarnings("unchecked") // each rule returns the response type of its request
    public <R extends Response> CompletableFuture<R> submit(Request<R> request, RequestContext context) {
        boolean mayBeBroker = context.session().isBroker() || authorizer.isUnchecked(context);
        if (mayBeBroker && isPeer.test(context)) {
            return broker.submit(
                    request, context); // already checked and audited by the broker that the client contacted
        }
        try {
            checkState(request, context.session());
            RequestContext client = mayBeBroker ? context : asClient(context);
            Caller who = new Caller(client, request.getClass().getSimpleName(), authorizer, broker);
            return (CompletableFuture<R>) rules.apply(rules.features().checkCondition(request, who), who);
        } catch (RequestException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** A starting broker has stale ACLs, and clients treat a denial as permanent. */
    private void checkState(Request<?> request, Session session) {
        boolean needsNoMetadata = request instanceof DescribeFounding
                || request instanceof ContactBroker
                || request instanceof InternalCall;
        if (!hasMetadata.getAsBoolean() && !needsNoMetadata) {
            throw new RequestException(ErrorCode.UNAVAILABLE, "the broker is starting up or shutting down; try again");
        }
        session.ended().ifPresent(why -> {
            throw new RequestException(ErrorCode.SESSION_ENDED, "the session has ended: " + why);
        });
    }

    /** Strips what handlers recognize brokers by. A proof may have been sniffed before TLS was enabled. */
    private static RequestContext asClient(RequestContext context) {
        String id = context.clientId().equals(Peers.CLIENT_ID) ? Peers.CLIENT_ID + " (a client)" : context.clientId();
        return new RequestContext(id, context.remote(), BrokerProof.NONE, context.session());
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
