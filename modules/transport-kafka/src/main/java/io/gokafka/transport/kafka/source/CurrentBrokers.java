package io.gokafka.transport.kafka.source;

import io.gokafka.api.HostPort;
import io.gokafka.api.request.ExportState;
import io.gokafka.api.source.Outcome;
import io.gokafka.api.source.SourceException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Keeps questions about the metadata away from a broker that is cut off from its cluster. Such a broker still tells revoked ACLs, and lacks new
 * topics and partitions.
 *
 * <p>A gokafka broker confirms that its metadata is current. Kafka has no such request, but its other brokers stop naming a fenced broker.
 *
 * <p>Threading: safe for use by several threads.
 */
final class CurrentBrokers {
    /** One of these brokers may be the first broker itself. */
    private static final int COMPARED_BROKERS = 4;

    private static final Duration SLOW = Duration.ofSeconds(1);

    /** So long a broker is not compared after a slow failure, because each question to that broker may take a whole timeout. */
    private static final Duration AFTER_SLOW_FAILURE = Duration.ofMinutes(1);

    private final Connections connections;
    private final Map<HostPort, Long> slowSince = new ConcurrentHashMap<>();

    /** By broker, a list of brokers that another broker has contradicted. The list changes when the broker hears its controller again. */
    private final Map<HostPort, List<HostPort>> contradicted = new ConcurrentHashMap<>();

    CurrentBrokers(Connections connections) {
        this.connections = connections;
    }

    /** Asks the first broker, or a broker that is better informed. Throws {@link SourceException}. */
    <T> T ask(HostPort first, Connections.Exchange<T> question) {
        Optional<T> confirmed = connections.use(
                first, broker -> confirms(broker) ? Optional.of(question.run(broker)) : Optional.empty());
        return confirmed.orElseGet(() -> connections.use(unfenced(first), question));
    }

    private static boolean confirms(BrokerConnection broker) throws IOException {
        try {
            return StateExports.read(broker, ExportState.METADATA, "").isPresent();
        } catch (SourceException.Refused _) {
            return false; // gokafka asks for no right here, so the source is another product
        }
    }

    /** The first broker while the compared brokers name all brokers that it names; otherwise a broker that they all name. */
    HostPort unfenced(HostPort first) {
        List<HostPort> named = namedBy(first);
        Map<HostPort, List<HostPort>> views = views(named, first);
        List<HostPort> namedByAll = new ArrayList<>(named);
        views.values().forEach(namedByAll::retainAll);
        if (!namedByAll.equals(named)) {
            contradicted.put(first, named);
            return namedByAll.stream()
                    .filter(views::containsKey)
                    .findFirst()
                    .orElseThrow(() ->
                            new SourceException.NoAnswer("the source's brokers disagree on which brokers are up"));
        }
        // No answer of the other brokers does not make a contradicted view right.
        if (views.size() < 2 && named.equals(contradicted.get(first))) {
            throw new SourceException.NoAnswer(
                    "the source's broker " + first + " was fenced, and no other broker answers");
        }
        contradicted.remove(first);
        return first;
    }

    /** By broker, the brokers that it names. Without the brokers that do not answer. */
    private Map<HostPort, List<HostPort>> views(List<HostPort> named, HostPort first) {
        slowSince.values().removeIf(since -> System.nanoTime() - since > AFTER_SLOW_FAILURE.toNanos());
        List<HostPort> compared = named.stream()
                .filter(broker -> !slowSince.containsKey(broker))
                .limit(COMPARED_BROKERS)
                .toList();
        Map<HostPort, List<HostPort>> views = new HashMap<>();
        Outcomes.inParallel(compared, broker -> broker.equals(first) ? named : namedByOther(broker))
                .forEach((broker, answer) -> {
                    if (answer instanceof Outcome.Answered<List<HostPort>>(List<HostPort> view)) {
                        views.put(broker, view);
                    }
                });
        return views;
    }

    private List<HostPort> namedByOther(HostPort broker) {
        long start = System.nanoTime();
        try {
            return namedBy(broker);
        } catch (SourceException e) {
            if (System.nanoTime() - start > SLOW.toNanos()) {
                slowSince.put(broker, System.nanoTime());
            }
            throw e;
        }
    }

    private List<HostPort> namedBy(HostPort broker) {
        return new Layout(connections.call(broker, ReadRequest.METADATA, Layout.request(List.of()))).brokers();
    }
}
