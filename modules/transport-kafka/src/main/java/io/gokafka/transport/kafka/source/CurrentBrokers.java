package io.gokafka.transport.kafka.source;

import io.gokafka.api.HostPort;
import io.gokafka.api.request.ExportState;
import io.gokafka.api.source.Outcome;
import io.gokafka.api.source.SourceException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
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
    /** One of these brokers may be the first broker itself, under another address. */
    private static final int COMPARED_BROKERS = 3;

    /** So long a silent broker is not compared, because each question to that broker may take a whole timeout. */
    private static final Duration AFTER_SILENCE = Duration.ofMinutes(1);

    private final Connections connections;
    private final Map<HostPort, Long> silentSince = new ConcurrentHashMap<>();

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
        List<HostPort> namedByAll = new ArrayList<>(named);
        silentSince.values().removeIf(since -> System.nanoTime() - since > AFTER_SILENCE.toNanos());
        List<HostPort> compared = named.stream()
                .filter(broker -> !broker.equals(first) && !silentSince.containsKey(broker))
                .limit(COMPARED_BROKERS)
                .toList();
        Outcomes.inParallel(compared, this::namedBy).forEach((broker, answer) -> {
            if (answer instanceof Outcome.Answered<List<HostPort>>(List<HostPort> others)) {
                namedByAll.retainAll(others);
            } else {
                silentSince.put(broker, System.nanoTime());
            }
        });
        return namedByAll.equals(named)
                ? first
                : namedByAll.stream()
                        .filter(broker -> !silentSince.containsKey(broker))
                        .findFirst()
                        .orElse(first);
    }

    private List<HostPort> namedBy(HostPort broker) {
        return new Layout(connections.call(broker, ReadRequest.METADATA, Layout.request(List.of()))).brokers();
    }
}
