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
            "The longest time that a transaction may be open before it is aborted; a producer that asks for more is refused."
                    + " Readers of committed records wait for open transactions.");

    private static final ConfigKey<Duration> EXPIRATION = ConfigKey.duration(
            "transactional-id-expiration",
            "7d",
            Duration.ofMinutes(1),
            Duration.ofDays(3650),
            "A transactional id that no producer has used for so long is forgotten. A producer that goes on later has to be started"
                    + " anew.");

    private static final ConfigKey<Integer> MAX_IDS = ConfigKey.integer(
            "transaction-max-ids",
            100_000,
            1,
            10_000_000,
            "The most transactional ids of one partition of the internal topic of transactions; one more has to try again"
                    + " until others have expired. An id takes some 0.3 KB of memory.");

    /** All keys, for the configuration reference. */
    public static final List<ConfigKey<?>> KEYS = List.of(MAX_TIMEOUT, EXPIRATION, MAX_IDS);

    /** Reads the settings. */
    public static TransactionSettings from(Settings settings) {
        return new TransactionSettings(settings.get(MAX_TIMEOUT), settings.get(EXPIRATION), settings.get(MAX_IDS));
    }
}
