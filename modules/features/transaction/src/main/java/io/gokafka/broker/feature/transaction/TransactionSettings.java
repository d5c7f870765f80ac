package io.gokafka.broker.feature.transaction;

import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.config.Settings;
import java.time.Duration;
import java.util.List;

/**
 * The broker's transaction settings.
 *
 * @param maxTimeout the longest transaction timeout that a producer may request
 * @param expiration how long an unused transactional ID is retained
 * @param maxIds the maximum number of transactional IDs per partition of {@code __transaction_state}
 */
public record TransactionSettings(Duration maxTimeout, Duration expiration, int maxIds) {
    private static final ConfigKey<Duration> MAX_TIMEOUT = ConfigKey.duration(
            "transaction-max-timeout",
            "15m",
            Duration.ofSeconds(1),
            Duration.ofDays(7),
            "Maximum transaction timeout. Producers that request more are rejected. Consumers with"
                    + " read_committed wait for open transactions.");

    private static final ConfigKey<Duration> EXPIRATION = ConfigKey.duration(
            "transactional-id-expiration",
            "7d",
            Duration.ofMinutes(1),
            Duration.ofDays(3650),
            "How long a transactional ID can be unused before it expires. Its producer must then be restarted.");

    private static final ConfigKey<Integer> MAX_IDS = ConfigKey.integer(
            "transaction-max-ids",
            100_000,
            1,
            10_000_000,
            "Maximum number of transactional IDs per __transaction_state partition. Producers with additional IDs"
                    + " retry until others expire. Heap size also limits the number of IDs.");

    /** All keys, for the configuration reference. */
    public static final List<ConfigKey<?>> KEYS = List.of(MAX_TIMEOUT, EXPIRATION, MAX_IDS);

    /** Reads the settings. */
    public static TransactionSettings from(Settings settings) {
        return new TransactionSettings(settings.get(MAX_TIMEOUT), settings.get(EXPIRATION), settings.get(MAX_IDS));
    }
}
