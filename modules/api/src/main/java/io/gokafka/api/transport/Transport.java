package io.gokafka.api.transport;

import io.gokafka.api.HostPort;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A running listener. A transport holds codec and mapping, no policy.
 *
 * <p><b>Lifecycle.</b> From {@link TransportProvider#start} to {@link #close}.
 *
 * <p><b>Threading.</b> Safe for use by several threads.
 *
 * <p><b>Limits.</b> Frame size, connections and memory in flight are bounded, and checked before memory is taken. Bytes that are
 * not of the protocol cost the peer its connection, and nothing else.
 */
public interface Transport extends AutoCloseable {
    /** Where it listens: the port is the real one, also when the configuration said 0. */
    HostPort boundAddress();

    /** What clients and other brokers are told to connect to. */
    HostPort advertisedAddress();

    /**
     * The advertised addresses of further listeners, by their names: lower case, at most 32 characters. A broker's description has each
     * under the transport's name, a dot and its own name, as {@code kafka.outside}. A broker has at most 32 addresses in all.
     */
    default Map<String, HostPort> namedListeners() {
        return Map.of();
    }

    /** The addresses at which it serves clients without TLS, except where a setting allows logins without TLS. The broker warns of those that other machines reach. */
    default List<HostPort> plainAddresses() {
        return List.of(boundAddress());
    }

    /** The values of {@code security.protocol} with which Kafka's clients can connect, each with its SASL mechanisms. Asked once, after the start. */
    default Map<String, Set<String>> kafkaProtocols() {
        return Map.of();
    }

    /**
     * Lets this transport's ports serve other protocols too. The broker calls this once, when all transports have started.
     *
     * @param others offers a connection to the {@link #adopt} of the other transports, and says whether one has taken it; does not block
     */
    default void offerForeignConnectionsTo(Predicate<AcceptedConnection> others) {}

    /**
     * Serves a connection that another transport has accepted, if the connection speaks this transport's protocol. The connection counts
     * towards this transport's limits. Must not block.
     *
     * @return whether this transport owns the channel now. After {@code false}, the channel and the received bytes are untouched
     */
    default boolean adopt(AcceptedConnection connection) {
        return false;
    }

    /**
     * Closes the connections of clients that would wait long for an answer, so that those clients turn to other brokers. The broker calls this
     * when its disk is stalled. New connections are still accepted. Must not block.
     */
    default void disconnectClients() {}

    /**
     * What an operator should know about this transport's clients now, for {@code gokafka status}: a bounded number of warnings, each with its
     * remedy. The broker escapes control characters. Must not block.
     */
    default List<String> warnings() {
        return List.of();
    }

    /**
     * Whether a client that learns of new leaders only by a timer is about to ask this broker. A stopping broker goes on serving while this is
     * true, so it must turn false within seconds. Must not block.
     *
     * @param sinceHandover how long ago the leaders changed; a client that has asked since then does not count
     */
    default boolean expectsMetadataRefresh(Duration sinceHandover) {
        return false;
    }

    /** May refuse new connections from now on. A stopping broker calls this just before it refuses requests, and calls {@link #close} later. */
    default void stopAccepting() {}

    /** Takes no new requests, lets those in progress end within a few seconds, and releases the address. */
    @Override
    void close();
}
