package io.gokafka.harness.cluster;

import io.gokafka.api.HostPort;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.transport.ClientTransportProvider;
import io.gokafka.client.cluster.Connections;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;

/** What each single broker knows of topics: clients are told what any one of them knows. Safe for use by several threads. */
public final class Views implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final ClientTransportProvider provider =
            ServiceLoader.load(ClientTransportProvider.class).findFirst().orElseThrow();
    private final Connections connections;

    /** Asks under a client's name. */
    public Views(String name) {
        connections = new Connections(Credentials.open(provider), name);
    }

    /** The transport that brokers are asked by: their endpoints have its name. */
    public String transport() {
        return provider.name();
    }

    /** A broker's view of a topic, or of all; empty when it does not answer, as it is down or cut off. */
    public Optional<List<Metadata.Topic>> of(HostPort broker, Optional<String> topic) {
        Metadata question = new Metadata(topic.stream().toList(), topic.isEmpty(), false);
        try {
            return Optional.of(connections.call(broker, question, TIMEOUT).topics());
        } catch (RequestException e) {
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        connections.close();
    }
}
