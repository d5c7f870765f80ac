package io.gokafka.cli.command;

import io.gokafka.api.HostPort;
import io.gokafka.client.ClientConfig;
import io.gokafka.client.GokafkaClient;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Opens clients; tests bring one that needs no network. */
@FunctionalInterface
public interface Connector {
    /** A client, which the caller closes. */
    GokafkaClient connect(ClientConfig config);

    /**
     * Returns when a broker answers at one of the addresses; by default, that is left to the client to find out.
     *
     * @param asked how long the user wants to wait, if he has said so
     * @param usual how long the command waits where a broker is being started
     * @throws io.gokafka.cli.error.CliException when there is none
     * @return whether the broker takes TLS only
     */
    default boolean awaitBroker(List<HostPort> addresses, Optional<Duration> asked, Duration usual)
            throws InterruptedException {
        return false;
    }
}
