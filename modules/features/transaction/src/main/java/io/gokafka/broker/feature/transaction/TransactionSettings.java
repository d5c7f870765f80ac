package io.gokafka.broker.feature.transaction;

import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.config.Settings;
import java.time.Duration;
import java.util.List;

/**
 * How transactions are coordinated.
 *
 * @param maxTimeout the longest time that a producer may ask for a transaction to be open
 * @param expiration after how long a transactional id that is not used is forgotten
 * @param maxIds the most transactional ids of one partition of {@code __transaction_state}
 */
public record TransactionSettings(Duration maxTimeout, Duration expiration, int maxIds) {
    private static final ConfigKey<Duration> MAX_TIMEOUT = ConfigKey.duration(
            "transaction-max-timeout",
            "15m",
            Duration.ofSeconds(1),
            Duration.ofDays(7),
            "The highest transaction timeout; a producer that asks for more is refused. Consumers with"
                    + " read_committed wait for open transactions.");

    private static final ConfigKey<Duration> EXPIRATION = ConfigKey.duration(
            "transactional-id-expiration",
            "7d",
            Duration.ofMinutes(1),
            Duration.ofDays(3650),
            "A transactional id expires when it is unused for this long. Its producer must then be restarted.");

    private static final ConfigKey<Integer> MAX_IDS = ConfigKey.integer(
            "transaction-max-ids",
            100_000,
            1,
            10_000_000,
            "The most transactional ids per partition of __transaction_state. A producer with a further id"
                    + " retries until others have expired. The heap also limits the ids.");

    /** All keys, for the configuration reference. */
    public static final List<ConfigKey<?>> KEYS = List.of(MAX_TIMEOUT, EXPIRATION, MAX_IDS);

    /** Reads the settings. */
    public static TransactionSettings from(Settings settings) {
        return new TransactionSettings(settings.get(MAX_TIMEOUT), settings.get(EXPIRATION), settings.get(MAX_IDS));
    }
}
