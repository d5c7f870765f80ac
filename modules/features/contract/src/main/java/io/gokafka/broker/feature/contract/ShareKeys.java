package io.gokafka.broker.feature.contract;

import io.gokafka.api.config.ConfigException;
import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.config.Settings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** The broker settings for share groups. The defaults are Kafka's. */
final class ShareKeys {
    private static final Duration MIN_DURATION = Duration.ofMillis(50);
    private static final Duration MAX_DURATION = Duration.ofHours(1);
    private static final long MAX_ASSIGNMENT_INTERVAL = 15_000;
    private static final long USUAL_MAX_BACKOFF = 300_000;

    private static final Bounded<Duration> SESSION = times(
            "session-timeout",
            List.of("45s", "45s", "60s"),
            "share.session.timeout.ms",
            "How long a share group member can go without a heartbeat before it is removed.");

    private static final Bounded<Duration> HEARTBEAT = times(
            "heartbeat-interval",
            List.of("5s", "5s", "15s"),
            "share.heartbeat.interval.ms",
            "Heartbeat interval for share group members. Must be less than group-share-session-timeout.");

    private static final Bounded<Duration> LOCK = times(
            "record-lock-duration",
            List.of("30s", "15s", "60s"),
            "share.record.lock.duration.ms",
            "How long a share group member holds the lock on a record. Records not acknowledged in time are redelivered.");

    private static final Bounded<Integer> DELIVERIES = counts(
            "delivery-count-limit",
            List.of(5, 2, 10),
            2,
            25,
            "share.delivery.count.limit",
            "Maximum number of delivery attempts per record in a share group.");

    private static final Bounded<Integer> LOCKS = counts(
            "partition-max-record-locks",
            List.of(2_000, 100, 4_000),
            100,
            10_000,
            "share.partition.max.record.locks",
            "Maximum number of in-flight records per partition in a share group.");

    private static final ConfigKey<Duration> MAX_BACKOFF = ConfigKey.duration(
            "group-share-max-retry-backoff",
            "1h",
            Duration.ZERO,
            Duration.ofDays(7),
            "Maximum value a group can set for share.retry.backoff.ms and share.retry.backoff.max.ms.");

    static final ConfigKey<Integer> MAX_MEMBERS = ConfigKey.integer(
            "group-share-max-members",
            200,
            1,
            1_000,
            "Maximum number of members per share group. Additional members are rejected.");

    static final ConfigKey<Integer> MAX_SESSIONS = ConfigKey.integer(
            "group-share-max-sessions",
            2_000,
            1,
            1_000_000,
            "Maximum number of share sessions on this broker. A member has one session with each broker it fetches from.");

    static final ConfigKey<String> DEAD_LETTER_PREFIX = ConfigKey.text(
            "dead-letter-topic-prefix",
            "dlq.",
            "Required name prefix for the dead-letter topics of share groups. If empty, any name is allowed.");

    static final List<ConfigKey<?>> ALL = Stream.concat(
                    Stream.of(SESSION, HEARTBEAT, LOCK, DELIVERIES, LOCKS).flatMap(Bounded::keys),
                    Stream.<ConfigKey<?>>of(MAX_BACKOFF, MAX_MEMBERS, MAX_SESSIONS, DEAD_LETTER_PREFIX))
            .toList();

    private ShareKeys() {}

    /**
     * The default and allowed range of a numeric group setting. Times are in milliseconds.
     *
     * @param setBy the broker settings that define the range, for messages; may be empty
     */
    record Bounds(long usual, long min, long max, String setBy) {}

    /** Empty for a non-numeric setting. */
    static Optional<Bounds> boundsOf(ShareGroupSetting setting, Settings settings) {
        long backoff = settings.get(MAX_BACKOFF).toMillis();
        return switch (setting) {
            case SESSION_TIMEOUT -> Optional.of(SESSION.read(settings));
            case HEARTBEAT_INTERVAL -> Optional.of(HEARTBEAT.read(settings));
            case RECORD_LOCK_DURATION -> Optional.of(LOCK.read(settings));
            case DELIVERY_COUNT_LIMIT -> Optional.of(DELIVERIES.read(settings));
            case MAX_RECORD_LOCKS -> Optional.of(LOCKS.read(settings));
            case RETRY_BACKOFF -> Optional.of(new Bounds(0, 0, backoff, MAX_BACKOFF.name()));
            case MAX_RETRY_BACKOFF ->
                Optional.of(new Bounds(Math.min(USUAL_MAX_BACKOFF, backoff), 0, backoff, MAX_BACKOFF.name()));
            case ASSIGNMENT_INTERVAL -> Optional.of(new Bounds(1_000, 0, MAX_ASSIGNMENT_INTERVAL, ""));
            case ASSIGNOR_OFFLOAD,
                    AUTO_OFFSET_RESET,
                    ISOLATION_LEVEL,
                    ORDERING_MODE,
                    QUEUE_TOPICS,
                    RENEW_ENABLE,
                    DEAD_LETTER_TOPIC,
                    DEAD_LETTER_COPY -> Optional.empty();
        };
    }

    /** The default, minimum and maximum keys of a number that a group can override. */
    private record Bounded<T>(ConfigKey<T> usual, ConfigKey<T> min, ConfigKey<T> max, ToLongFunction<T> number) {
        Stream<ConfigKey<?>> keys() {
            return Stream.of(usual, min, max);
        }

        Bounds read(Settings settings) {
            long lowest = number.applyAsLong(settings.get(min));
            long highest = number.applyAsLong(settings.get(max));
            if (lowest > highest) {
                throw new ConfigException("setting '" + min.name() + "' must not exceed " + max.name());
            }
            return new Bounds(
                    number.applyAsLong(settings.get(usual)), lowest, highest, min.name() + " and " + max.name());
        }
    }

    /** {@code values} holds the default, minimum and maximum. */
    private static Bounded<Duration> times(String name, List<String> values, String groupKey, String description) {
        return new Bounded<>(
                ConfigKey.duration(
                        "group-share-" + name, values.get(0), MIN_DURATION, MAX_DURATION, own(description, groupKey)),
                ConfigKey.duration(
                        "group-share-min-" + name,
                        values.get(1),
                        MIN_DURATION,
                        MAX_DURATION,
                        bound("Minimum", groupKey)),
                ConfigKey.duration(
                        "group-share-max-" + name,
                        values.get(2),
                        MIN_DURATION,
                        MAX_DURATION,
                        bound("Maximum", groupKey)),
                Duration::toMillis);
    }

    private static Bounded<Integer> counts(
            String name, List<Integer> values, int min, int max, String groupKey, String description) {
        return new Bounded<>(
                ConfigKey.integer("group-share-" + name, values.get(0), min, max, own(description, groupKey)),
                ConfigKey.integer("group-share-min-" + name, values.get(1), min, max, bound("Minimum", groupKey)),
                ConfigKey.integer("group-share-max-" + name, values.get(2), min, max, bound("Maximum", groupKey)),
                Integer::longValue);
    }

    private static String own(String description, String groupKey) {
        return description + " Override it per group with " + groupKey + ".";
    }

    private static String bound(String which, String groupKey) {
        return which + " value a group can set for " + groupKey + ".";
    }
}
