package io.gokafka.broker.dynamic;

import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.config.Quantities;
import io.gokafka.api.config.Settings;
import io.gokafka.api.request.DescribeConfig;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.config.BrokerConfig;
import io.gokafka.broker.config.LimitKeys;
import io.gokafka.broker.config.LogKeys;
import io.gokafka.broker.config.RetentionKeys;
import io.gokafka.broker.config.SecurityKeys;
import io.gokafka.broker.text.Printable;
import io.gokafka.broker.topic.TopicConfig;
import io.gokafka.broker.topic.TopicSetting;
import io.gokafka.common.topic.TopicSynonyms;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The table of settings that can be changed while brokers are running. */
public final class DynamicSettings {
    /** The static broker configuration keys that provide topic defaults, by topic setting name. */
    public static final Map<String, ConfigKey<?>> DEFAULTS_IN_FILE = Map.of(
            "max.message.bytes",
            LimitKeys.MAX_RECORD_BYTES,
            "segment.bytes",
            LogKeys.SEGMENT_BYTES,
            "segment.ms",
            LogKeys.SEGMENT_AGE,
            "retention.ms",
            RetentionKeys.RETENTION_TIME,
            "retention.bytes",
            RetentionKeys.RETENTION_BYTES);

    /** The configuration of a topic with no overrides, on a broker with default settings. */
    public static final TopicConfig USUAL_TOPIC = topicDefaults(BrokerConfig.from(Settings.defaults()));

    /** The cluster's display name. Forks and restores do not inherit it. */
    public static final String CLUSTER_NAME = "cluster.name";

    /** Kafka's switch that enables or disables deletion for all topics. */
    public static final String DELETE_TOPICS = "delete.topic.enable";

    /** The settings that can only be set cluster-wide, not per broker. */
    public static final Set<String> OF_CLUSTER_ONLY = Set.of(CLUSTER_NAME, DELETE_TOPICS);

    static final String CONNECTIONS = "max.connections";
    static final String PER_IP = "max.connections.per.ip";
    static final String PER_IP_OVERRIDES = "max.connections.per.ip.overrides";
    static final String CREATION_RATE = "max.connection.creation.rate";
    static final String PRODUCER_EXPIRATION = "producer.id.expiration.ms";

    private static final int NO_LIMIT = Integer.MAX_VALUE;

    private static final List<DynamicSetting> OTHERS = List.of(
            new DynamicSetting(
                    CLUSTER_NAME,
                    DescribeConfig.Type.STRING,
                    "up to 40 letters, digits, spaces, '.', '_' and '-'",
                    "Cluster name shown in the console and in confirmation prompts. Cluster-wide only.",
                    "",
                    Optional.empty(),
                    text -> matching("[\\p{L}\\p{N} ._-]{0,40}", text)),
            new DynamicSetting(
                    DELETE_TOPICS,
                    DescribeConfig.Type.BOOLEAN,
                    "true, false",
                    "Whether topics can be deleted. Cluster-wide only.",
                    "true",
                    Optional.empty(),
                    text -> Boolean.toString(Quantities.flag(text))),
            number(
                    CONNECTIONS,
                    1,
                    10_000,
                    "kafka-max-connections",
                    "Maximum number of Kafka client connections per broker."),
            number(
                    PER_IP,
                    0,
                    NO_LIMIT,
                    SecurityKeys.CONNECTIONS_PER_ADDRESS.name(),
                    "Maximum number of Kafka client connections to a broker from a single IP address."),
            new DynamicSetting(
                    PER_IP_OVERRIDES,
                    DescribeConfig.Type.STRING,
                    "up to " + BrokerLimits.MAX_OVERRIDES + " comma-separated IP:COUNT pairs",
                    "Per-address overrides of max.connections.per.ip. A count of 0 blocks the address.",
                    "",
                    Optional.empty(),
                    text -> {
                        var _ = BrokerLimits.overrides(text);
                        return text.replaceAll("\\s", "");
                    }),
            number(
                    CREATION_RATE,
                    1,
                    NO_LIMIT,
                    "",
                    "Maximum number of new Kafka client connections that a broker accepts per second."),
            number(
                    PRODUCER_EXPIRATION,
                    1000,
                    86_400_000,
                    RetentionKeys.PRODUCER_ID_EXPIRATION.name(),
                    RetentionKeys.PRODUCER_ID_EXPIRATION.description()),
            threads("background.threads", 10),
            threads("log.cleaner.threads", 1),
            threads("num.io.threads", 8),
            threads("num.network.threads", 3),
            threads("num.recovery.threads.per.data.dir", 2),
            threads("num.replica.fetchers", 1));

    /** All dynamic settings, sorted by name. */
    public static final List<DynamicSetting> ALL = Stream.concat(
                    TopicSynonyms.ON_BROKERS.entrySet().stream()
                            .map(each -> defaultOf(TopicSetting.named(each.getKey()), each.getValue())),
                    OTHERS.stream())
            .sorted(Comparator.comparing(DynamicSetting::name))
            .toList();

    private DynamicSettings() {}

    /** The configuration of a topic with no overrides, on a broker with the given configuration. */
    public static TopicConfig topicDefaults(BrokerConfig config) {
        return TopicConfig.defaults(
                config.log(),
                config.limits().maxRecordBytes(),
                new TopicConfig.Retention(
                        config.retention().maxAgeMillis(), config.retention().maxBytes()));
    }

    /** Looks up a dynamic setting. If there is none, throws {@link RequestException} with {@code INVALID_REQUEST}, as Kafka does. */
    public static DynamicSetting named(String name) {
        return ALL.stream()
                .filter(setting -> setting.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new RequestException(
                        ErrorCode.INVALID_REQUEST,
                        "'" + Printable.text(name) + "' cannot be changed at runtime: " + advice(name)));
    }

    private static String advice(String name) {
        if (name.endsWith(".throttled.rate")) {
            return "use 'gokafka brokers throttle'";
        }
        String meant = TopicSynonyms.ON_BROKERS.getOrDefault(name, name.replaceFirst("\\.(hours|minutes)$", ".ms"));
        return ALL.stream()
                .filter(setting ->
                        setting.name().equals(meant) || setting.inFile().equals(Optional.of(name)))
                .findFirst()
                .map(setting -> "set " + setting.name() + " instead")
                .orElse(
                        "'gokafka brokers settings' lists the dynamic settings. All others are set in the broker's configuration file and require a restart");
    }

    private static DynamicSetting defaultOf(TopicSetting setting, String name) {
        return new DynamicSetting(
                name,
                setting.type(),
                setting.allowed(),
                setting.documentation() + " Topics can override this with " + setting.name() + ".",
                setting.text().apply(USUAL_TOPIC),
                Optional.ofNullable(DEFAULTS_IN_FILE.get(setting.name())).map(ConfigKey::name),
                value -> setting.told(value, setting.change().apply(USUAL_TOPIC, value)));
    }

    private static String matching(String form, String text) {
        if (!text.matches(form)) {
            throw new IllegalArgumentException("invalid format");
        }
        return text;
    }

    private static DynamicSetting threads(String name, int usual) {
        return number(
                name, 1, usual, "", DescribeConfig.Entry.NO_EFFECT + "brokers size their thread pools automatically.");
    }

    /**
     * Defines a numeric setting.
     *
     * @param inFile empty if the static configuration has no equivalent key
     */
    private static DynamicSetting number(String name, int min, int usual, String inFile, String documentation) {
        return new DynamicSetting(
                name,
                DescribeConfig.Type.INT,
                min + " to " + Integer.MAX_VALUE,
                documentation,
                Integer.toString(usual),
                Optional.of(inFile).filter(key -> !key.isEmpty()),
                text -> {
                    int value = name.endsWith(".ms")
                            ? Math.toIntExact(Quantities.duration(text).toMillis())
                            : Math.toIntExact(Quantities.number(text));
                    if (value < min) {
                        throw new IllegalArgumentException("out of range");
                    }
                    return Integer.toString(value);
                });
    }
}
