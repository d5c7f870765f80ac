package io.gokafka.broker.config;

import io.gokafka.api.config.ConfigException;
import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.config.Quantities;
import io.gokafka.api.config.Settings;
import java.time.Duration;
import java.util.List;

/**
 * The timeouts of groups with server-side assignment, with Kafka's names and defaults.
 *
 * @param session how long a member may be silent before it is removed
 * @param heartbeat how often members must send a heartbeat; at most half of the session timeout
 * @param sessions the range in which a group may override {@code session}
 * @param heartbeats the range in which a group may override {@code heartbeat}
 */
public record ConsumerTimes(Duration session, Duration heartbeat, Range sessions, Range heartbeats) {
    /**
     * An inclusive range of durations.
     *
     * @param least the minimum
     * @param most the maximum, which is not below the minimum
     */
    public record Range(Duration least, Duration most) {
        private static Range of(Settings settings, ConfigKey<Duration> least, ConfigKey<Duration> most) {
            Range range = new Range(settings.get(least), settings.get(most));
            if (range.least.compareTo(range.most) > 0) {
                throw new ConfigException("invalid value '" + Quantities.durationText(range.least) + "' for setting '"
                        + least.name() + "': must be at most " + most.name() + ", which is "
                        + Quantities.durationText(range.most));
            }
            return range;
        }

        /** Whether a duration is in the range. */
        public boolean has(Duration time) {
            return time.compareTo(least) >= 0 && time.compareTo(most) <= 0;
        }
    }

    private static final Duration SESSION_LIMIT = Duration.ofMinutes(30);
    private static final Duration HEARTBEAT_LIMIT = Duration.ofMinutes(15);

    private static final ConfigKey<Duration> SESSION = session(
            "group-session-timeout",
            "45s",
            "How long a group member can go without a heartbeat before it is removed and its partitions are reassigned. Override it per group with kafka-configs --entity-type groups.");

    private static final ConfigKey<Duration> HEARTBEAT = heartbeat(
            "group-heartbeat-interval",
            "5s",
            "Interval between group member heartbeats; at most half of group-session-timeout. If unset and group-session-timeout is below 10s, one fifth of that timeout is used.");

    private static final ConfigKey<Duration> MIN_SESSION = session(
            "group-consumer-min-session-timeout",
            "45s",
            "Minimum consumer.session.timeout.ms that a group can be configured with.");

    private static final ConfigKey<Duration> MAX_SESSION = session(
            "group-consumer-max-session-timeout",
            "60s",
            "Maximum consumer.session.timeout.ms that a group can be configured with.");

    private static final ConfigKey<Duration> MIN_HEARTBEAT = heartbeat(
            "group-consumer-min-heartbeat-interval",
            "5s",
            "Minimum consumer.heartbeat.interval.ms that a group can be configured with.");

    private static final ConfigKey<Duration> MAX_HEARTBEAT = heartbeat(
            "group-consumer-max-heartbeat-interval",
            "15s",
            "Maximum consumer.heartbeat.interval.ms that a group can be configured with.");

    /** All keys, for the configuration reference. */
    public static final List<ConfigKey<?>> KEYS =
            List.of(SESSION, HEARTBEAT, MIN_SESSION, MAX_SESSION, MIN_HEARTBEAT, MAX_HEARTBEAT);

    /** The defaults. */
    public static ConsumerTimes defaults() {
        return from(Settings.defaults());
    }

    /**
     * Reads the settings.
     *
     * @throws ConfigException if a value is invalid
     */
    public static ConsumerTimes from(Settings settings) {
        Duration session = settings.get(SESSION);
        Duration heartbeat = settings.get(HEARTBEAT);
        if (heartbeat.multipliedBy(2).compareTo(session) > 0) {
            if (settings.isSet(HEARTBEAT)) {
                throw new ConfigException("invalid value '"
                        + Quantities.durationText(heartbeat)
                        + "' for setting 'group-heartbeat-interval': must be at most half of group-session-timeout, which is "
                        + Quantities.durationText(session));
            }
            heartbeat = session.dividedBy(5);
        }
        return new ConsumerTimes(
                session,
                heartbeat,
                Range.of(settings, MIN_SESSION, MAX_SESSION),
                Range.of(settings, MIN_HEARTBEAT, MAX_HEARTBEAT));
    }

    private static ConfigKey<Duration> session(String name, String usual, String description) {
        return ConfigKey.duration(name, usual, Duration.ofSeconds(1), SESSION_LIMIT, description);
    }

    private static ConfigKey<Duration> heartbeat(String name, String usual, String description) {
        return ConfigKey.duration(name, usual, Duration.ofMillis(50), HEARTBEAT_LIMIT, description);
    }
}
