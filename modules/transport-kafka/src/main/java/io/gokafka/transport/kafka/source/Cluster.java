package io.gokafka.transport.kafka.source;

import io.gokafka.api.HostPort;
import io.gokafka.api.source.SourceException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiMessage;

/** Asks whichever broker of the source answers. Threading: safe for use by several threads. */
final class Cluster {
    private final List<HostPort> bootstrap;
    private final Connections connections;
    private final UnfencedBrokers unfenced;
    private final ControllerContact contact = new ControllerContact();

    /** Empty when any cluster may answer. */
    private final Optional<String> clusterId;

    /** The brokers that the source has named last. They stand in for bootstrap addresses that fail. */
    private volatile List<HostPort> advertised = List.of();

    /** Each failure moves this on, so a dead broker delays only one call. */
    private volatile HostPort preferred;

    Cluster(List<HostPort> bootstrap, Connections connections) {
        this(bootstrap, connections, Optional.empty());
    }

    private Cluster(List<HostPort> bootstrap, Connections connections, Optional<String> clusterId) {
        this.clusterId = clusterId;
        this.bootstrap = List.copyOf(bootstrap);
        this.connections = connections;
        this.unfenced = new UnfencedBrokers(connections);
        this.preferred = bootstrap.getFirst();
    }

    Connections connections() {
        return connections;
    }

    /** The same addresses over other connections, for the cluster with this id alone. */
    Cluster over(Connections others, String id) {
        Cluster same = new Cluster(bootstrap, others, Optional.of(id));
        same.advertised = advertised;
        same.preferred = preferred;
        return same;
    }

    /** The view of a broker whose metadata is current. A broker that is cut off would name itself as a leader, and tell old ends. */
    Layout layout(Collection<String> topics) {
        return noted(useCurrent(
                broker -> layoutOf(broker.call(ReadRequest.METADATA, Layout.request(topics))),
                unconfirmed -> new FollowersCheck(this, unconfirmed).checked()));
    }

    /** All topics, from a broker whose metadata is current. Only {@link #layout} checks the leaders with their followers. */
    Layout wholeLayout() {
        return noted(useCurrent(broker -> layoutOf(broker.call(ReadRequest.METADATA, Layout.requestAll()))));
    }

    /** Any broker's view, which may be old. So records are read also while the source's metadata has no leader. */
    Layout anyLayout(Collection<String> topics) {
        return noted(use(broker -> layoutOf(broker.call(ReadRequest.METADATA, Layout.request(topics)))));
    }

    private Layout noted(Layout layout) {
        advertised = layout.brokers();
        return layout;
    }

    /** Throws {@link SourceException} when the answer is another cluster's. Its topics may have the same names, and no ids. */
    Layout layoutOf(MetadataResponseData answer) {
        Layout layout = new Layout(answer);
        if (clusterId.isPresent() && !clusterId.get().equals(layout.clusterId())) {
            throw new SourceException.Refused(
                    SourceException.Reason.MISSING,
                    "the link copies from the cluster " + clusterId.get() + ", but the cluster " + layout.clusterId()
                            + " answers: correct the address by 'gokafka links alter'");
        }
        return layout;
    }

    /** Lets the next call begin with another broker. A broker that is cut off from its controller goes on giving an old view. */
    void preferAnother() {
        List<HostPort> candidates = candidates();
        preferred = candidates.get((candidates.indexOf(preferred) + 1) % candidates.size());
    }

    <Q extends ApiMessage, R extends ApiMessage> R call(ReadRequest<Q, R> kind, Q request) {
        return anyBroker(broker -> connections.call(broker, kind, request));
    }

    <T> T use(Connections.Exchange<T> exchange) {
        return anyBroker(broker -> connections.use(broker, exchange));
    }

    /** Asks a broker whose metadata is current. A broker that is cut off still tells revoked ACLs, and lacks new topics and partitions. */
    <Q extends ApiMessage, R extends ApiMessage> R callCurrent(ReadRequest<Q, R> kind, Q request) {
        return useCurrent(broker -> broker.call(kind, request));
    }

    /** See {@link #callCurrent}. */
    <T> T useCurrent(Connections.Exchange<T> exchange) {
        return useCurrent(exchange, UnaryOperator.identity());
    }

    private <T> T useCurrent(Connections.Exchange<T> exchange, UnaryOperator<T> ifUnconfirmed) {
        return anyBroker(first -> connections
                .use(
                        first,
                        broker -> StateExports.confirmsMetadata(broker)
                                ? Optional.of(exchange.run(broker))
                                : Optional.<T>empty())
                .orElseGet(() -> ifUnconfirmed.apply(useUnfenced(first, exchange))));
    }

    /** For a source whose brokers cannot confirm their metadata. Later calls and new readers begin with the broker that has answered. */
    private <T> T useUnfenced(HostPort first, Connections.Exchange<T> exchange) {
        UnfencedBrokers.Found found = unfenced.find(first);
        preferred = found.broker();
        try {
            contact.check(found, connections);
        } catch (SourceException e) {
            unfenced.askAllAgain();
            throw e;
        }
        return connections.use(found.broker(), exchange);
    }

    private <T> T anyBroker(Function<HostPort, T> question) {
        List<HostPort> candidates = candidates();
        int first = Math.max(0, candidates.indexOf(preferred));
        long deadline = System.nanoTime() + connections.settings().timeout().toNanos();
        List<SourceException> failures = new ArrayList<>();
        for (int i = 0; i < candidates.size() && (i == 0 || System.nanoTime() - deadline < 0); i++) {
            try {
                return question.apply(candidates.get((first + i) % candidates.size()));
            } catch (SourceException e) {
                failures.add(e);
                preferred = candidates.get((first + i + 1) % candidates.size());
            }
        }
        throw failures.stream()
                .filter(SourceException.Refused.class::isInstance)
                .findFirst()
                .orElse(failures.getFirst());
    }

    private List<HostPort> candidates() {
        Set<HostPort> all = new LinkedHashSet<>(bootstrap);
        all.addAll(advertised);
        return List.copyOf(all);
    }
}
