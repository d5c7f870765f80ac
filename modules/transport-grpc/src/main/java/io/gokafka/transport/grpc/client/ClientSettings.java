package io.gokafka.transport.grpc.client;

import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.config.Settings;
import io.gokafka.api.security.ClientSecurity;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The client's settings.
 *
 * @param connectTimeout the timeout for establishing a connection
 * @param requestTimeout the timeout for a response, in addition to any wait that the request itself allows
 * @param maxResponseBytes the largest response that is read into memory
 * @param maxInFlightBytes the limit on unanswered requests to one broker
 * @param security TLS and credentials; empty for plaintext connections
 */
public record ClientSettings(
        Duration connectTimeout,
        Duration requestTimeout,
        int maxResponseBytes,
        int maxInFlightBytes,
        Optional<ClientSecurity> security) {

    private static final ConfigKey<Duration> CONNECT_TIMEOUT = ConfigKey.duration(
            "grpc-client-connect-timeout",
            "2s",
            Duration.ofMillis(10),
            Duration.ofMinutes(1),
            "Time a client waits for a connection before treating the broker as unreachable.");

    private static final ConfigKey<Duration> REQUEST_TIMEOUT = ConfigKey.duration(
            "grpc-client-request-timeout",
            "10s",
            Duration.ofMillis(100),
            Duration.ofMinutes(10),
            "Time a client waits for a response, in addition to the request's own timeout.");

    private static final ConfigKey<Long> MAX_RESPONSE = ConfigKey.bytes(
            "grpc-client-max-response-bytes",
            "128MiB",
            1 << 16,
            Integer.MAX_VALUE,
            "Maximum size of a response that a client reads into memory.");

    private static final ConfigKey<Long> MAX_IN_FLIGHT = ConfigKey.bytes(
            "grpc-client-max-in-flight-bytes",
            "32MiB",
            1 << 10,
            Integer.MAX_VALUE,
            "Maximum total size of the unacknowledged batches that a client sends to each broker. Additional batches wait.");

    /** All keys. */
    public static final List<ConfigKey<?>> KEYS =
            List.of(CONNECT_TIMEOUT, REQUEST_TIMEOUT, MAX_RESPONSE, MAX_IN_FLIGHT);

    /** Reads the settings from a configuration. */
    public static ClientSettings of(Settings settings, Optional<ClientSecurity> security) {
        return new ClientSettings(
                settings.get(CONNECT_TIMEOUT),
                settings.get(REQUEST_TIMEOUT),
                settings.get(MAX_RESPONSE).intValue(),
                settings.get(MAX_IN_FLIGHT).intValue(),
                security);
    }
}
