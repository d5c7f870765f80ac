package io.gokafka.broker.feature.group.classic;

import io.gokafka.api.config.ConfigException;
import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.config.Quantities;
import io.gokafka.api.config.Settings;
import java.time.Duration;
import java.util.List;

/**
 * The broker's settings for classic groups, with Kafka's names and defaults.
 *
 * @param minSessionTimeout the shortest session timeout that a member may request
 * @param maxSessionTimeout the longest one
 * @param initialRebalanceDelay how long an empty group waits for more members after the first joins
 */
public record ClassicSettings(Duration minSessionTimeout, Duration maxSessionTimeout, Duration initialRebalanceDelay) {
    private static final ConfigKey<Duration> MIN_SESSION_TIMEOUT = ConfigKey.duration(
            "group-min-session-timeout",
            "6s",
            Duration.ofMillis(1),
            Duration.ofHours(24),
            "Minimum session timeout that a classic group member can request.");

    private static final ConfigKey<Duration> MAX_SESSION_TIMEOUT = ConfigKey.duration(
            "group-max-session-timeout",
            "30m",
            Duration.ofMillis(1),
            Duration.ofHours(24),
            "Maximum session timeout that a classic group member can request.");

    private static final ConfigKey<Duration> INITIAL_REBALANCE_DELAY = ConfigKey.duration(
            "group-initial-rebalance-delay",
            "3s",
            Duration.ZERO,
            Duration.ofMinutes(10),
            "How long an empty classic group delays its first rebalance after each member joins, to give other"
                    + " members time to join.");

    /** All keys, for the configuration reference. */
    public static final List<ConfigKey<?>> KEYS =
            List.of(MIN_SESSION_TIMEOUT, MAX_SESSION_TIMEOUT, INITIAL_REBALANCE_DELAY);

    /** The defaults. */
    public static ClassicSettings defaults() {
        return from(Settings.defaults());
    }

    /**
     * Reads the settings.
     *
     * @throws ConfigException if a value is invalid
     */
    public static ClassicSettings from(Settings settings) {
        Duration min = settings.get(MIN_SESSION_TIMEOUT);
        Duration max = settings.get(MAX_SESSION_TIMEOUT);
        if (min.compareTo(max) > 0) {
            throw new ConfigException("invalid value '"
                    + Quantities.durationText(min)
                    + "' for setting 'group-min-session-timeout': must not exceed group-max-session-timeout ("
                    + Quantities.durationText(max) + ")");
        }
        return new ClassicSettings(min, max, settings.get(INITIAL_REBALANCE_DELAY));
    }
}
