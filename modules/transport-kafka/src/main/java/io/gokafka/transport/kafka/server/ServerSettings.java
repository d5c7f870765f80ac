package io.gokafka.transport.kafka.server;

import io.gokafka.api.HostPort;
import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.config.Settings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The settings of the Kafka listeners. The limits are for all of them together.
 *
 * @param listeners that of {@code kafka-addr} first
 * @param security their TLS and logins
 * @param maxConnections connections at a time
 * @param maxRequestBytes the largest request with records
 * @param maxInFlightBytes memory of all requests in progress
 * @param maxFetchBytes bytes of batches in one answer
 * @param maxFetchSessions incremental fetch sessions that are kept
 * @param idleTimeout when a silent connection is closed
 * @param drainTimeout what requests in progress get at the end
 */
public record ServerSettings(
        List<Listener> listeners,
        ListenerSecurity security,
        int maxConnections,
        int maxRequestBytes,
        int maxInFlightBytes,
        int maxFetchBytes,
        int maxFetchSessions,
        Duration idleTimeout,
        Duration drainTimeout) {

    /** The transport's name, and that of its endpoint in a broker's description. */
    public static final String NAME = "kafka";

    private static final ConfigKey<HostPort> ADDR = ConfigKey.address(
            "kafka-addr",
            "127.0.0.1:29092",
            "Where Kafka clients connect (their bootstrap.servers); port 0 takes a free one. When the default is in use, as by another"
                    + " broker of this machine, a free port is taken.");

    private static final ConfigKey<Optional<HostPort>> ADVERTISED_ADDR = new ConfigKey<>(
            "kafka-advertised-addr",
            "",
            "host:port, or nothing",
            "What Kafka clients are told to connect to. Default: kafka-addr. Required when that listens on all addresses"
                    + " (0.0.0.0).",
            text -> text.isEmpty() ? Optional.empty() : Optional.of(HostPort.parse(text)));

    private static final ConfigKey<Integer> MAX_CONNECTIONS = ConfigKey.integer(
            "kafka-max-connections",
            10_000,
            1,
            1_000_000,
            "Connections of users at a time, of some 10 KiB each when idle; further ones are closed. Fewer when the process may"
                    + " not open enough files (ulimit -n): some are left for the logs.");

    private static final ConfigKey<Long> MAX_REQUEST = ConfigKey.bytes(
            "kafka-max-request-bytes",
            "100MiB",
            64 << 10,
            256 << 20,
            "The largest request of a Kafka client that is read into memory, as Apache Kafka's socket.request.max.bytes;"
                    + " max-request-bytes when that is larger.");

    private static final ConfigKey<Long> MAX_IN_FLIGHT = ConfigKey.bytes(
            "kafka-max-in-flight-bytes",
            "64MiB",
            1 << 20,
            Integer.MAX_VALUE,
            "Memory that all requests in progress may take together. When it is used up, no more is read, which slows"
                    + " senders down. Requests that slow links bring have half of it, and so have those that are larger than half, one at a"
                    + " time; one that keeps faster clients waiting loses its connection.");

    private static final ConfigKey<Long> MAX_FETCH = ConfigKey.bytes(
            "kafka-max-fetch-bytes",
            "55MiB",
            1 << 10,
            1 << 30,
            "Bytes of record batches in one answer, whatever the client asks for; a single larger batch is sent"
                    + " nevertheless.");

    private static final ConfigKey<Integer> MAX_FETCH_SESSIONS = ConfigKey.integer(
            "kafka-max-fetch-sessions",
            1000,
            0,
            1_000_000,
            "Incremental fetch sessions that are kept, one for each consumer and broker; further consumers name all their"
                    + " partitions with each fetch.");

    private static final ConfigKey<Duration> IDLE_TIMEOUT = ConfigKey.duration(
            "kafka-idle-timeout",
            "10m",
            Duration.ofSeconds(1),
            Duration.ofDays(1),
            "A connection that neither sends nor takes anything for so long is closed, unless the broker is at work for"
                    + " it.");

    private static final ConfigKey<Duration> DRAIN_TIMEOUT = ConfigKey.duration(
            "kafka-drain-timeout",
            "3s",
            Duration.ZERO,
            Duration.ofMinutes(1),
            "How long requests in progress may take to end when the broker stops.");

    /** All keys. */
    public static final List<ConfigKey<?>> KEYS = List.of(
            ADDR,
            ADVERTISED_ADDR,
            NamedListeners.ADDRESSES,
            NamedListeners.ADVERTISED,
            ListenerSecurity.FIRST,
            ListenerSecurity.NAMED,
            ListenerSecurity.NEEDS_CERTIFICATE,
            MAX_CONNECTIONS,
            MAX_REQUEST,
            MAX_IN_FLIGHT,
            MAX_FETCH,
            MAX_FETCH_SESSIONS,
            IDLE_TIMEOUT,
            DRAIN_TIMEOUT);

    /** Reads them. */
    public static ServerSettings of(Settings settings) {
        Listener first =
                new Listener(Optional.empty(), settings.get(ADDR), settings.isSet(ADDR), settings.get(ADVERTISED_ADDR));
        return new ServerSettings(
                Stream.concat(Stream.of(first), NamedListeners.of(settings).stream())
                        .toList(),
                ListenerSecurity.of(settings),
                settings.get(MAX_CONNECTIONS),
                settings.get(MAX_REQUEST).intValue(),
                settings.get(MAX_IN_FLIGHT).intValue(),
                settings.get(MAX_FETCH).intValue(),
                settings.get(MAX_FETCH_SESSIONS),
                settings.get(IDLE_TIMEOUT),
                settings.get(DRAIN_TIMEOUT));
    }
}
