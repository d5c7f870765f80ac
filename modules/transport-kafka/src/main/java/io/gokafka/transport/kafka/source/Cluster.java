package io.gokafka.transport.kafka.source;

import io.gokafka.api.HostPort;
import io.gokafka.api.source.SourceException;
import io.gokafka.common.time.Deadline;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.apache.kafka.common.protocol.ApiMessage;

/** Sends queries to whichever source broker responds. Thread-safe. */
final class Cluster {
    private final List<HostPort> bootstrap;
    private final Connections connections;
    private final UnfencedBrokers unfenced;
    private final ControllerContact contact;
    private final MetadataOffsets offsets;

    /** The brokers most recently advertised by the source, used as fallbacks when the bootstrap addresses fail. */
    private volatile List<HostPort> advertised = List.of();

    /** Advances after each failure, so a dead broker only delays one call. */
    private volatile HostPort preferred;

    private volatile boolean hasConnected;

    Cluster(List<HostPort> bootstrap, Connections connections) {
        this.bootstrap = List.copyOf(bootstrap);
        this.connections = connections;
        this.unfenced = new UnfencedBrokers(connections);
        this.contact = new ControllerContact(connections);
        this.offsets = new MetadataOffsets(connections, contact);
        this.preferred = bootstrap.getFirst();
    }

    Connections connections() {
        return connections;
    }

    /**
     * Pins the cluster ID and returns it. A different cluster is not reported as {@code MISSING}, which would look like a deleted topic.
     */
    String expect(String clusterId) {
        return clusterId.isEmpty() ? clusterId : connections.expect(clusterId, SourceException.Reason.UNSUPPORTED);
    }

    /** A copy that uses the same addresses with a different connection pool. */
    Cluster over(Connections others) {
        Cluster same = new Cluster(bootstrap, others);
        same.advertised = advertised;
        same.preferred = preferred;
        same.hasConnected = hasConnected;
        return same;
    }

    /** The view of a broker with up-to-date metadata. An isolated broker would report itself as leader, with stale end offsets. */
    Layout layout(Collection<String> topics) {
        Connections.Exchange<Layout> view =
                broker -> new Layout(broker.call(ReadRequest.METADATA, Layout.request(topics)));
        return noted(useCurrent(view, found -> new LeaderCheck(this, connections.use(found.broker(), view)).checked()));
    }

    /**
     * All topics, from a broker that is not isolated. On Kafka with ZooKeeper that broker may be stale, which {@link #layout} and
     * {@link #agreed} detect.
     */
    Layout wholeLayout() {
        Connections.Exchange<Layout> view =
                broker -> new Layout(broker.call(ReadRequest.METADATA, Layout.requestAll()));
        return noted(useCurrent(view, found -> connections.use(found.broker(), view)));
    }

    /** Any broker's view, which may be stale. This allows records to be read even while the source has no metadata leader. */
    Layout anyLayout(Collection<String> topics) {
        return noted(use(broker -> new Layout(broker.call(ReadRequest.METADATA, Layout.request(topics)))));
    }

    private Layout noted(Layout layout) {
        advertised = layout.brokers();
        return layout;
    }

    /** Makes the next call start with a different broker. A broker that has lost its controller keeps returning a stale view. */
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

    /**
     * Queries up-to-date metadata. A stale broker would still report revoked ACLs, and be missing new topics and partitions.
     *
     * @param what a description of the data, such as {@code topics}
     * @param facts extracts the parts of a response on which all up-to-date brokers agree
     */
    <T> T agreed(String what, Connections.Exchange<T> exchange, Function<T, Set<?>> facts) {
        return useCurrent(exchange, found -> new Agreement<>(connections, what, exchange, facts).among(found));
    }

    private <T> T useCurrent(Connections.Exchange<T> exchange, Function<UnfencedBrokers.Found, T> ifUnconfirmed) {
        return anyBroker(first -> connections
                .use(
                        first,
                        broker -> StateExports.confirmsMetadata(broker)
                                ? Optional.of(exchange.run(broker))
                                : Optional.<T>empty())
                .orElseGet(() -> ifUnconfirmed.apply(findUnfenced(first))));
    }

    /** Throws {@link SourceException} if a broker is known to remain behind the last layout. */
    void awaitCurrent(HostPort broker) {
        offsets.awaitCurrent(broker);
    }

    /** The responses of the unfenced brokers, which may differ. Empty if the source can prove that a broker is up to date. */
    <T> List<T> unconfirmedAnswers(Connections.Exchange<T> exchange) {
        return anyBroker(
                first -> connections.use(first, MetadataOffsets::offsetOf).isPresent()
                        ? List.of()
                        : unfenced.poll(first).unfenced().stream()
                                .map(broker -> connections.use(broker, exchange))
                                .toList());
    }

    /** For a source whose brokers cannot confirm their metadata. Later calls and new readers start with the broker that is found. */
    private UnfencedBrokers.Found findUnfenced(HostPort first) {
        UnfencedBrokers.Poll poll = unfenced.poll(first);
        try {
            UnfencedBrokers.Found found = offsets.currentAmong(poll.answering())
                    .map(current -> new UnfencedBrokers.Found(current, List.of(), List.of()))
                    .orElseGet(() -> withContact(poll.agreed()));
            preferred = found.broker();
            return found;
        } catch (SourceException e) {
            unfenced.askAllAgain();
            throw e;
        }
    }

    private UnfencedBrokers.Found withContact(UnfencedBrokers.Found found) {
        contact.check(found);
        return found;
    }

    private <T> T anyBroker(Function<HostPort, T> question) {
        if (!hasConnected) {
            preferred = FirstToConnect.among(bootstrap, connections);
            hasConnected = true;
        }
        List<HostPort> candidates = candidates();
        int first = Math.max(0, candidates.indexOf(preferred));
        Deadline deadline = Deadline.in(connections.settings().timeout());
        List<SourceException> failures = new ArrayList<>();
        for (int i = 0; i < candidates.size() && (i == 0 || !deadline.passed()); i++) {
            try {
                return question.apply(candidates.get((first + i) % candidates.size()));
            } catch (SourceException e) {
                failures.add(e);
                preferred = candidates.get((first + i + 1) % candidates.size());
            }
        }
        throw SourceErrors.mostTelling(failures);
    }

    private List<HostPort> candidates() {
        Set<HostPort> all = new LinkedHashSet<>(bootstrap);
        all.addAll(advertised);
        return List.copyOf(all);
    }
}
