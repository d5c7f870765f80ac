package io.gokafka.broker.feature.group.config;

import io.gokafka.api.config.ConfigException;
import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.config.Settings;
import io.gokafka.broker.config.ConsumerTimes;
import io.gokafka.broker.feature.contract.ShareSettings;
import io.gokafka.broker.feature.group.classic.ClassicSettings;
import io.gokafka.broker.feature.group.migration.MigrationPolicy;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * The broker's group settings.
 *
 * @param sessionTimeout how long a member may be silent before it is removed
 * @param heartbeatInterval how often members should send heartbeats; at most half the session timeout
 * @param maxMembers the maximum number of members per group
 * @param offsetsRetention how long the offsets of an empty group are retained
 * @param classic the settings for classic groups
 * @param bounds the limits on memory usage
 * @param migration whether groups may switch protocols while they have members
 * @param share the settings for share groups
 */
public record GroupSettings(
        Duration sessionTimeout,
        Duration heartbeatInterval,
        int maxMembers,
        Duration offsetsRetention,
        ClassicSettings classic,
        Bounds bounds,
        MigrationPolicy migration,
        ShareSettings share) {
    /**
     * Limits on the memory usage of groups.
     *
     * @param offsets the maximum number of offsets per group
     * @param groups the maximum number of groups per partition of the internal topic
     */
    public record Bounds(int offsets, int groups) {
        private static Bounds of(Settings settings) {
            return new Bounds(settings.get(MAX_OFFSETS), settings.get(MAX_GROUPS));
        }
    }

    /** Uses the defaults for the remaining settings. */
    public GroupSettings(
            Duration sessionTimeout,
            Duration heartbeatInterval,
            int maxMembers,
            Duration offsetsRetention,
            ClassicSettings classic) {
        this(
                sessionTimeout,
                heartbeatInterval,
                maxMembers,
                offsetsRetention,
                classic,
                Bounds.of(Settings.defaults()),
                Settings.defaults().get(MIGRATION),
                ShareSettings.defaults());
    }

    private static final ConfigKey<Integer> MAX_MEMBERS = ConfigKey.integer(
            "group-max-members",
            10_000,
            1,
            100_000,
            "Maximum number of members per consumer group. Additional members are rejected.");

    private static final ConfigKey<Duration> OFFSETS_RETENTION = ConfigKey.duration(
            "offsets-retention",
            "7d",
            Duration.ofMinutes(1),
            Duration.ofDays(3650),
            "How long a group's committed offsets are retained after its last member leaves. For a group that"
                    + " never had members, or a topic that no member subscribes to, retention is measured from the last commit.");

    private static final ConfigKey<Integer> MAX_OFFSETS = ConfigKey.integer(
            "group-max-offsets",
            100_000,
            1,
            10_000_000,
            "Maximum number of partitions a consumer group can store offsets for. Commits that would exceed it are rejected.");

    private static final ConfigKey<Integer> MAX_GROUPS = ConfigKey.integer(
            "group-max-groups",
            50_000,
            1,
            10_000_000,
            "Maximum number of consumer groups per __consumer_offsets partition. Clients of additional groups retry"
                    + " until there is room. Heap size also limits the number of groups.");

    private static final ConfigKey<MigrationPolicy> MIGRATION = ConfigKey.choice(
            "group-migration",
            MigrationPolicy.BIDIRECTIONAL,
            "Whether a non-empty consumer group can switch from the classic protocol to the consumer protocol "
                    + "(upgrade) and back (downgrade).");

    /** All consumer group keys, for the configuration reference. */
    public static final List<ConfigKey<?>> KEYS = Stream.of(
                    ConsumerTimes.KEYS,
                    List.of(MAX_MEMBERS, OFFSETS_RETENTION, MAX_OFFSETS, MAX_GROUPS, MIGRATION),
                    ClassicSettings.KEYS)
            .<ConfigKey<?>>flatMap(List::stream)
            .toList();

    /** The maximum time that a member may take to revoke partitions. Longer requested timeouts are capped. */
    public static final Duration MAX_REBALANCE_TIMEOUT = Duration.ofHours(1);

    /** The defaults. */
    public static GroupSettings defaults() {
        return from(Settings.defaults());
    }

    /**
     * Reads the settings.
     *
     * @throws ConfigException if a value is invalid
     */
    public static GroupSettings from(Settings settings) {
        ConsumerTimes times = ConsumerTimes.from(settings);
        return new GroupSettings(
                times.session(),
                times.heartbeat(),
                settings.get(MAX_MEMBERS),
                settings.get(OFFSETS_RETENTION),
                ClassicSettings.from(settings),
                Bounds.of(settings),
                settings.get(MIGRATION),
                ShareSettings.from(settings));
    }
}
