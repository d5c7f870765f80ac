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
 * How a client connects to its cluster. Immutable.
 *
 * {@snippet :
 * ClientConfig config = ClientConfig.of("127.0.0.1:9092,127.0.0.1:9093")
 *         .withClientId("billing")
 *         .withOperationTimeout(Duration.ofSeconds(10));
 * }
 *
 * @param bootstrapServers the brokers to contact first, in turn; at least one, and any of the cluster's will do
 * @param clientId a name that identifies the client to operators; may be empty
 * @param requestTimeout how long one attempt waits for its response, greater than 0
 * @param operationTimeout how long an operation may take including retries, greater than 0
 * @param minBackoff the pause after the first failed attempt, greater than 0; it doubles with each further failure
 * @param maxBackoff the longest pause, at least {@code minBackoff}; it bounds the delay in finding a new leader
 * @param security TLS and credentials; empty for a cluster without security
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

    /**
     * The defaults: a request timeout of 10 s, an operation timeout of 30 s, and a backoff of 20 to 250 ms.
     *
     * @param bootstrap comma-separated {@code host:port} addresses
     * @throws IllegalArgumentException with a message that names the invalid address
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
                Duration.ofMillis(250),
                Optional.empty());
    }

    /**
     * The {@code bootstrap.servers} in a Kafka client's properties file; empty if it has none. Note that this client needs the brokers'
     * gRPC ports.
     *
     * @throws ConfigException if the file cannot be read, or has an invalid address
     */
    public static List<HostPort> bootstrapServersOf(Path properties) {
        return KafkaProperties.read(properties).bootstrapServers();
    }

    /**
     * The URL that {@link #withSecurityOf} would request a token from; empty if the file does not log in with OAuth. Contacts no server.
     *
     * @throws ConfigException if the file cannot be read
     */
    public static Optional<String> tokenEndpointOf(Path properties) {
        return KafkaProperties.read(properties).tokenEndpoint();
    }

    /** A copy with different bootstrap servers, of which there must be at least one. */
    public ClientConfig withBootstrapServers(List<HostPort> servers) {
        return new ClientConfig(servers, clientId, requestTimeout, operationTimeout, minBackoff, maxBackoff, security);
    }

    /** A copy with a different client ID. */
    public ClientConfig withClientId(String id) {
        return new ClientConfig(
                bootstrapServers, id, requestTimeout, operationTimeout, minBackoff, maxBackoff, security);
    }

    /** A copy with a different timeout for each attempt. */
    public ClientConfig withRequestTimeout(Duration timeout) {
        return new ClientConfig(
                bootstrapServers, clientId, timeout, operationTimeout, minBackoff, maxBackoff, security);
    }

    /** A copy with a different timeout for a whole operation. */
    public ClientConfig withOperationTimeout(Duration timeout) {
        return new ClientConfig(bootstrapServers, clientId, requestTimeout, timeout, minBackoff, maxBackoff, security);
    }

    /** A copy with different pauses between attempts. */
    public ClientConfig withBackoff(Duration min, Duration max) {
        return new ClientConfig(bootstrapServers, clientId, requestTimeout, operationTimeout, min, max, security);
    }

    /** A copy that uses TLS and credentials. */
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
     * A copy with the TLS settings and credentials from a Kafka client's properties file, such as the {@code client.properties} or {@code
     * kcat.conf} that {@code gokafka secure init} writes. The file's other settings are ignored.
     *
     * @throws ConfigException if the file, or one that it names, cannot be used. The cause is an {@link OperationTimeoutException} if an
     *     OAuth provider stays unavailable for {@code sasl.login.retry.backoff.max.ms}
     */
    public ClientConfig withSecurityOf(Path properties) {
        return KafkaProperties.read(properties)
                .security()
                .map(this::withSecurity)
                .orElse(this);
    }
}
