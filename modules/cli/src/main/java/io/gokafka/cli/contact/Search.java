package io.gokafka.cli.contact;

import io.gokafka.api.HostPort;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Where a command looks for its bootstrap broker, and for how long.
 *
 * @param addresses brokers' gRPC, Kafka or HTTP ports; one response is enough
 * @param hasTls whether the command is configured for TLS
 * @param asked the user's timeout, if any
 * @param usual the default timeout for an address that does not refuse the connection
 * @param notes receives progress messages for the user
 */
public record Search(
        List<HostPort> addresses, boolean hasTls, Optional<Duration> asked, Duration usual, Consumer<String> notes) {
    public Search {
        addresses = List.copyOf(addresses);
    }
}
