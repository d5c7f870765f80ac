package io.gokafka.broker.feature.contract;

import io.gokafka.api.TopicNames;
import io.gokafka.api.config.ConfigException;
import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.config.Quantities;
import io.gokafka.api.config.Settings;
import io.gokafka.api.record.DeadLetter;
import io.gokafka.api.request.Isolation;
import io.gokafka.broker.feature.contract.ShareGroupConfig.OffsetReset;
import io.gokafka.broker.metadata.ClusterImage;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** A broker's share group settings: the defaults for all groups, the bounds on each group's own values, and limits. Immutable. */
public final class ShareSettings {
    /** The topic setting that allows dead letters in a topic. */
    public static final String TAKES_DEAD_LETTERS = DeadLetter.TOPIC_SWITCH;

    /** All keys, which the group feature registers. */
    public static final List<ConfigKey<?>> KEYS = ShareKeys.ALL;

    private final Map<ShareGroupSetting, ShareKeys.Bounds> bounds = new EnumMap<>(ShareGroupSetting.class);
    private final int maxMembers;
    private final int maxSessions;
    private final String deadLetterPrefix;
    private final ShareGroupConfig usual;

    private ShareSettings(Settings settings) {
        for (ShareGroupSetting setting : ShareGroupSetting.values()) {
            ShareKeys.boundsOf(setting, settings).ifPresent(found -> bounds.put(setting, found));
        }
        maxMembers = settings.get(ShareKeys.MAX_MEMBERS);
        maxSessions = settings.get(ShareKeys.MAX_SESSIONS);
        deadLetterPrefix = settings.get(ShareKeys.DEAD_LETTER_PREFIX);
        usual = parse(Map.of());
        if (usual.heartbeatInterval().compareTo(usual.sessionTimeout()) >= 0) {
            throw new ConfigException("invalid value '"
                    + Quantities.durationText(usual.heartbeatInterval())
                    + "' for setting 'group-share-heartbeat-interval': must be less than group-share-session-timeout ("
                    + Quantities.durationText(usual.sessionTimeout()) + ")");
        }
    }

    /**
     * Reads the settings.
     *
     * @throws ConfigException if a value is invalid
     */
    public static ShareSettings from(Settings settings) {
        return new ShareSettings(settings);
    }

    /** The defaults. */
    public static ShareSettings defaults() {
        return from(Settings.defaults());
    }

    /** The maximum number of members in a share group. */
    public int maxMembers() {
        return maxMembers;
    }

    /** The maximum number of share sessions on this broker. */
    public int maxSessions() {
        return maxSessions;
    }

    /** The settings of a group, which need not exist. Parses the group's own values on every call. */
    public ShareGroupConfig configOf(ClusterImage image, String group) {
        return configOf(image.groupConfigs().getOrDefault(group, Map.of()));
    }

    /**
     * The settings of a group. As in Kafka, a number outside this broker's bounds is clamped.
     *
     * @param own the group's values, which passed {@link #check} on some broker
     */
    public ShareGroupConfig configOf(Map<String, String> own) {
        return own.isEmpty() ? usual : parse(own);
    }

    /** Why a topic may not receive dead letters, or empty if it may. These checks stop a group from writing to unrelated topics. */
    public Optional<String> deadLetterProblem(ClusterImage image, String topic) {
        if (TopicNames.isInternal(topic) || !topic.startsWith(deadLetterPrefix)) {
            return Optional.of("the name of dead-letter topic " + topic + " must start with '" + deadLetterPrefix
                    + "' (dead-letter-topic-prefix) and must not start with '__'");
        }
        var found = image.topic(topic);
        if (found.isEmpty()) {
            return Optional.of(
                    "dead-letter topic " + topic + " does not exist: create it with " + TAKES_DEAD_LETTERS + "=true");
        }
        return Boolean.parseBoolean(found.get()
                        .configs()
                        .getOrDefault(TAKES_DEAD_LETTERS, "false")
                        .strip())
                ? Optional.empty()
                : Optional.of(
                        "topic " + topic + " does not accept dead letters: set " + TAKES_DEAD_LETTERS + "=true on it");
    }

    /** A setting's default value, in Kafka's format. */
    public String usual(ShareGroupSetting setting) {
        ShareKeys.Bounds number = bounds.get(setting);
        return number == null ? setting.usualText() : Long.toString(number.usual());
    }

    /**
     * Validates a group's share settings, and ignores its other settings.
     *
     * @throws io.gokafka.api.request.RequestException {@code INVALID_CONFIG}, with a message that says what is allowed
     */
    public void check(Map<String, String> own) {
        own.forEach((key, value) -> ShareGroupSetting.find(key)
                .ifPresent(setting -> setting.check(value, Optional.ofNullable(bounds.get(setting)))));
        ShareGroupConfig config = configOf(own);
        if (config.sessionTimeout().compareTo(config.heartbeatInterval()) <= 0) {
            throw ShareGroupSetting.invalid("share.session.timeout.ms ("
                    + config.sessionTimeout().toMillis() + ") must be greater than share.heartbeat.interval.ms ("
                    + config.heartbeatInterval().toMillis() + ")");
        }
        if (config.retryBackoff().compareTo(config.maxRetryBackoff()) > 0) {
            throw ShareGroupSetting.invalid("share.retry.backoff.ms ("
                    + config.retryBackoff().toMillis() + ") must not exceed share.retry.backoff.max.ms ("
                    + config.maxRetryBackoff().toMillis() + ")");
        }
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ShareSettings that
                && bounds.equals(that.bounds)
                && maxMembers == that.maxMembers
                && maxSessions == that.maxSessions
                && deadLetterPrefix.equals(that.deadLetterPrefix);
    }

    @Override
    public int hashCode() {
        return Objects.hash(bounds, maxMembers, maxSessions, deadLetterPrefix);
    }

    private ShareGroupConfig parse(Map<String, String> own) {
        OffsetReset reset = ShareGroupSetting.offsetReset(text(ShareGroupSetting.AUTO_OFFSET_RESET, own))
                .orElseGet(OffsetReset.Latest::new);
        return new ShareGroupConfig(
                time(ShareGroupSetting.SESSION_TIMEOUT, own),
                time(ShareGroupSetting.HEARTBEAT_INTERVAL, own),
                time(ShareGroupSetting.RECORD_LOCK_DURATION, own),
                (int) number(ShareGroupSetting.DELIVERY_COUNT_LIMIT, own),
                (int) number(ShareGroupSetting.MAX_RECORD_LOCKS, own),
                reset,
                text(ShareGroupSetting.ISOLATION_LEVEL, own).equals("read_committed")
                        ? Isolation.READ_COMMITTED
                        : Isolation.READ_UNCOMMITTED,
                Boolean.parseBoolean(text(ShareGroupSetting.RENEW_ENABLE, own)),
                time(ShareGroupSetting.RETRY_BACKOFF, own),
                time(ShareGroupSetting.MAX_RETRY_BACKOFF, own),
                Optional.of(text(ShareGroupSetting.DEAD_LETTER_TOPIC, own)).filter(name -> !name.isEmpty()),
                Boolean.parseBoolean(text(ShareGroupSetting.DEAD_LETTER_COPY, own)),
                ShareGroupSetting.isOrderedByKey(own));
    }

    private String text(ShareGroupSetting setting, Map<String, String> own) {
        String value = own.get(setting.key());
        return value == null ? usual(setting) : value.strip();
    }

    private long number(ShareGroupSetting setting, Map<String, String> own) {
        long value = Long.parseLong(text(setting, own));
        ShareKeys.Bounds allowed = bounds.get(setting);
        return allowed != null && own.containsKey(setting.key())
                ? Math.clamp(value, allowed.min(), allowed.max())
                : value;
    }

    private Duration time(ShareGroupSetting setting, Map<String, String> own) {
        return Duration.ofMillis(number(setting, own));
    }
}
