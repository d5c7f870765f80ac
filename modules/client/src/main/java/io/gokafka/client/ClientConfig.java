package io.gokafka.client;

import io.gokafka.api.HostPort;
import io.gokafka.api.config.ConfigException;
import io.gokafka.api.security.ClientSecurity;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * How a client reaches its cluster. Immutable.
 *
 * {@snippet :
 * ClientConfig config = ClientConfig.of("127.0.0.1:9092,127.0.0.1:9093")
 *         .withClientId("billing")
 *         .withOperationTimeout(Duration.ofSeconds(10));
 * }
 *
 * @param bootstrapServers brokers to ask first, in turn; any of the cluster will do; not empty
 * @param clientId what the client calls itself, for people; may be empty
 * @param requestTimeout how long one attempt waits for its answer, more than 0
 * @param operationTimeout how long an operation goes on with all its retries, more than 0
 * @param minBackoff the pause after the first failed attempt, more than 0; it doubles with each further one
 * @param maxBackoff the longest pause, {@code minBackoff} or more; a new leader is found at most so much too late
 * @param security TLS and the login; empty for a cluster without security
 */
public record ClientConfig(
        List<HostPort> bootstrapServers,
        String clientId,
        Duration requestTimeout,
        Duration operationTimeout,
        Duration minBackoff,
        Duration maxBackoff,
        Optional<ClientSecurity> security) {
    public ClientConfig {
        bootstrapServers = List.copyOf(bootstrapServers);
        Require.that(!bootstrapServers.isEmpty(), "no bootstrap servers configured: specify at least one as host:port");
        Require.positive("requestTimeout", requestTimeout);
        Require.positive("operationTimeout", operationTimeout);
        Require.positive("minBackoff", minBackoff);
        Require.that(
                maxBackoff.compareTo(minBackoff) >= 0,
                "maxBackoff " + maxBackoff + " must not be less than minBackoff " + minBackoff);
    }

    /** Without security. */
    public ClientConfig(
            List<HostPort> bootstrapServers,
            String clientId,
            Duration requestTimeout,
            Duration operationTimeout,
            Duration minBackoff,
            Duration maxBackoff) {
        this(bootstrapServers, clientId, requestTimeout, operationTimeout, minBackoff, maxBackoff, Optional.empty());
    }

    /**
     * The defaults: 10 s an attempt, 30 s an operation, pauses of 20 to 250 ms.
     *
     * @param bootstrap addresses as {@code host:port}, separated by commas
     * @throws IllegalArgumentException that says which address is wrong
     */
    public static ClientConfig of(String bootstrap) {
        List<HostPort> servers = Arrays.stream(bootstrap.split(",", -1))
                .map(String::strip)
                .map(HostPort::parse)
                .toList();
        return new ClientConfig(
                servers,
                "",
                Duration.ofSeconds(10),
                Duration.ofSeconds(30),
                Duration.ofMillis(20),
                Duration.ofMillis(250));
    }

    /**
     * The {@code bootstrap.servers} of a Kafka client's properties; empty if the file names none. This client needs the brokers' gRPC ports.
     *
     * @throws ConfigException when the file cannot be read, or has an invalid address
     */
    public static List<HostPort> bootstrapServersOf(Path properties) {
        return KafkaProperties.read(properties).bootstrapServers();
    }

    /**
     * The URL that {@link #withSecurityOf} would request a token from; empty if the file does not log in with OAuth. Contacts no server.
     *
     * @throws ConfigException when the file cannot be read
     */
    public static Optional<String> tokenEndpointOf(Path properties) {
        return KafkaProperties.read(properties).tokenEndpoint();
    }

    /** With other brokers to ask first; at least one. */
    public ClientConfig withBootstrapServers(List<HostPort> servers) {
        return new ClientConfig(servers, clientId, requestTimeout, operationTimeout, minBackoff, maxBackoff, security);
    }

    /** With another name of the client. */
    public ClientConfig withClientId(String id) {
        return new ClientConfig(
                bootstrapServers, id, requestTimeout, operationTimeout, minBackoff, maxBackoff, security);
    }

    /** With another time for one attempt. */
    public ClientConfig withRequestTimeout(Duration timeout) {
        return new ClientConfig(
                bootstrapServers, clientId, timeout, operationTimeout, minBackoff, maxBackoff, security);
    }

    /** With another time for an operation. */
    public ClientConfig withOperationTimeout(Duration timeout) {
        return new ClientConfig(bootstrapServers, clientId, requestTimeout, timeout, minBackoff, maxBackoff, security);
    }

    /** With other pauses between attempts. */
    public ClientConfig withBackoff(Duration min, Duration max) {
        return new ClientConfig(bootstrapServers, clientId, requestTimeout, operationTimeout, min, max, security);
    }

    /** With TLS and a login. */
    public ClientConfig withSecurity(ClientSecurity secured) {
        return new ClientConfig(
                bootstrapServers,
                clientId,
                requestTimeout,
                operationTimeout,
                minBackoff,
                maxBackoff,
                Optional.of(secured));
    }

    /**
     * With the TLS and the login of a Kafka client's properties, such as the {@code client.properties} or {@code kcat.conf} of
     * {@code gokafka secure init}. The file's other settings are not used.
     *
     * @throws ConfigException when the file, or one that it names, cannot be used. The cause is an {@link OperationTimeoutException} when an
     *     OAuth provider has stayed unavailable for {@code sasl.login.retry.backoff.max.ms}
     */
    public ClientConfig withSecurityOf(Path properties) {
        return KafkaProperties.read(properties)
                .security()
                .map(this::withSecurity)
                .orElse(this);
    }
}
