package io.gokafka.transport.grpc.server;

import io.gokafka.api.HostPort;
import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.config.Settings;
import io.gokafka.api.transport.ListenerKeys;
import io.gokafka.common.net.AutoAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The server's settings.
 *
 * @param listeners the {@code grpc-addr} listener, followed by the named ones
 * @param maxConnections the limit on concurrent connections
 * @param maxCallsPerConnection the limit on concurrent calls, including streams
 * @param maxInFlightBytes the memory for requests in progress; responses get the same amount, and consume streams twice as much
 * @param maxFetchBytes the maximum size of the batches in one response
 * @param drainTimeout how long requests in progress may take during shutdown
 */
public record ServerSettings(
        List<Listener> listeners,
        int maxConnections,
        int maxCallsPerConnection,
        int maxInFlightBytes,
        int maxFetchBytes,
        Duration drainTimeout) {

    private static final ConfigKey<HostPort> ADDR = ConfigKey.address(
            "grpc-addr",
            "127.0.0.1:9092",
            "Listen address for the native API, which also serves Kafka clients that do not use TLS. Port 0 picks a free port.");

    private static final ConfigKey<String> ADVERTISED_ADDR = new ConfigKey<>(
            "grpc-advertised-addr",
            "",
            "host:port, auto, or empty",
            "Address that clients and other brokers use to reach grpc-addr. Defaults to grpc-addr, and is required"
                    + " if that is a wildcard such as 0.0.0.0. Use auto for a single broker in a container: it advertises"
                    + " the container's IP address to other containers, and localhost to all other clients.",
            text -> text.isEmpty() || text.equals(AutoAddress.SETTING)
                    ? text
                    : HostPort.parse(text).toString());

    private static final ListenerKeys NAMED = new ListenerKeys(
            Listener.FIRST_ENDPOINT,
            "Additional listeners like grpc-addr, for gRPC and Kafka clients on other networks, such as outside://0.0.0.0:9094."
                    + " Clients receive the addresses of the listener they connected to, so all brokers must use the same names.");

    private static final ConfigKey<Integer> MAX_CONNECTIONS = ConfigKey.integer(
                    "grpc-max-connections",
                    1000,
                    1,
                    1_000_000,
                    "Maximum number of user connections; additional ones are rejected. A low open file limit (ulimit -n) reduces this value.")
            .followingHeap();

    private static final ConfigKey<Integer> MAX_CALLS = ConfigKey.integer(
            "grpc-max-calls-per-connection",
            1000,
            1,
            1_000_000,
            "Maximum number of concurrent calls per connection, including open streams. Additional calls wait in the client.");

    private static final ConfigKey<Long> MAX_IN_FLIGHT = ConfigKey.bytes(
                    "grpc-max-in-flight-bytes",
                    "64MiB",
                    1 << 20,
                    Integer.MAX_VALUE,
                    "Maximum memory for all in-flight requests. Responses, Consume stream reads and unread Consume"
                            + " messages each have a separate budget of the same size. At the limit, senders are throttled, then rejected with"
                            + " OVERLOADED after a few seconds.")
            .followingHeap();

    private static final ConfigKey<Long> MAX_FETCH = ConfigKey.bytes(
                    "grpc-max-fetch-bytes",
                    "16MiB",
                    1 << 10,
                    1 << 30,
                    "Maximum total size of the record batches in a response, regardless of what the client requests. A single batch that exceeds it is still returned.")
            .followingHeap(64 << 20);

    private static final ConfigKey<Duration> DRAIN_TIMEOUT = ConfigKey.duration(
            "grpc-drain-timeout",
            "3s",
            Duration.ZERO,
            Duration.ofMinutes(1),
            "Maximum time to wait for in-flight requests to finish during shutdown.");

    /** All keys. */
    public static final List<ConfigKey<?>> KEYS = List.of(
            ADDR,
            ADVERTISED_ADDR,
            NAMED.addresses(),
            NAMED.advertised(),
            MAX_CONNECTIONS,
            MAX_CALLS,
            MAX_IN_FLIGHT,
            MAX_FETCH,
            DRAIN_TIMEOUT);

    static boolean isAdvertisedAutomatically(Settings settings) {
        return settings.get(ADVERTISED_ADDR).equals(AutoAddress.SETTING);
    }

    /** Reads the settings from a configuration. */
    public static ServerSettings of(Settings settings) {
        Optional<HostPort> advertised = isAdvertisedAutomatically(settings)
                ? Optional.of(new HostPort(AutoAddress.HOST, 0))
                : Optional.of(settings.get(ADVERTISED_ADDR))
                        .filter(text -> !text.isEmpty())
                        .map(HostPort::parse);
        Listener first = new Listener(Optional.empty(), settings.get(ADDR), advertised);
        Stream<Listener> named = NAMED.read(settings).stream()
                .map(each -> new Listener(Optional.of(each.name()), each.address(), each.advertised()));
        return new ServerSettings(
                Stream.concat(Stream.of(first), named).toList(),
                settings.get(MAX_CONNECTIONS),
                settings.get(MAX_CALLS),
                settings.get(MAX_IN_FLIGHT).intValue(),
                settings.get(MAX_FETCH).intValue(),
                settings.get(DRAIN_TIMEOUT));
    }
}
