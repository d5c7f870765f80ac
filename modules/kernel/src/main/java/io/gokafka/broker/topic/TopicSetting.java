package io.gokafka.broker.topic;

import io.gokafka.api.config.Quantities;
import io.gokafka.api.request.DescribeConfig;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.stability.Unstable;
import io.gokafka.api.storage.LogConfig;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * One setting that a topic can have. {@link #all} lists those that have an effect, and those that only tune Apache Kafka, which are stored
 * and reported back. Any other name is rejected.
 *
 * @param name its name, as in Apache Kafka
 * @param type its value type; {@link DescribeConfig.Type#LIST} values support append and subtract
 * @param allowed a human-readable description of the allowed values
 * @param documentation a description in one or two sentences
 * @param text returns its value from a topic's settings in Kafka's format: sizes in bytes and times in milliseconds, without units. Applied
 *     to the broker's defaults, it gives the setting's default
 * @param change returns the settings with a new value; throws {@link IllegalArgumentException} saying what is wrong with the value
 */
@Unstable
public record TopicSetting(
        String name,
        DescribeConfig.Type type,
        String allowed,
        String documentation,
        Function<TopicConfig, String> text,
        BiFunction<TopicConfig, String, TopicConfig> change) {
    /**
     * Provides a feature's topic settings. {@link java.util.ServiceLoader} creates one provider per process, which any thread may call.
     */
    public interface Provider {
        /** The settings. This method must not call {@link TopicSetting#all}. */
        List<TopicSetting> settings();

        /** Whether a name is an alias of one of these settings. */
        default boolean isAlias(String name) {
            return false;
        }
    }

    /** The name of the topic-wide delay setting. Apache Kafka has no such setting. */
    public static final String DELIVERY_DELAY = "delivery.delay.ms";

    /** The name of the setting that prevents a topic and its records from being deleted. Apache Kafka has no such setting. */
    public static final String DELETION_PROTECTION = "deletion.protection";

    /** The name of the setting that limits how long retention waits for queues. Apache Kafka has no such setting. */
    public static final String QUEUE_RETENTION = "queue.retention.ms";

    private static final String MAX_MESSAGE_BYTES = "max.message.bytes";
    private static final Pattern NUMBER = Pattern.compile("[+-]?\\d+");
    private static final Pattern SPACE = Pattern.compile("\\s*,\\s*");

    /** All settings, sorted by name. */
    public static List<TopicSetting> all() {
        return TopicSettings.ALL;
    }

    /**
     * Looks up a setting by name.
     *
     * @throws RequestException {@code INVALID_CONFIG} if there is none; the message lists the supported settings
     */
    public static TopicSetting named(String name) {
        return Optional.ofNullable(TopicSettings.BY_NAME.get(name))
                .orElseThrow(
                        () -> TopicConfig.invalid(
                                "topic setting '" + name + "' is not supported; supported settings are "
                                        + String.join(
                                                ", ",
                                                TopicSettings.EFFECTIVE.stream()
                                                        .map(TopicSetting::name)
                                                        .toList())
                                        + ", deletion.protection, local.retention.{bytes,ms}, queue.retention.ms, remote.storage.enable, remote.log.{copy.disable,delete.on.disable}"
                                        + TopicSettings.OF_FEATURES.stream()
                                                .filter(setting -> !setting.isAlias())
                                                .map(setting -> ", " + setting.name())
                                                .sorted()
                                                .collect(Collectors.joining())
                                        + ". Kafka's tuning settings, such as flush.ms, are accepted but have no effect. Plugin settings require the plugin on every broker"));
    }

    /**
     * Returns the settings with this one set to a value.
     *
     * @throws RequestException {@code INVALID_CONFIG} if the value is not allowed
     */
    public TopicConfig apply(TopicConfig config, String value) {
        try {
            return change.apply(config, value.strip());
        } catch (IllegalArgumentException | ArithmeticException e) {
            throw TopicConfig.invalid("invalid value '" + value + "' for topic setting '" + name + "': "
                    + e.getMessage() + "; allowed: " + allowed);
        }
    }

    /**
     * The value to report for a topic that sets this setting. It stays as it was set, so that tools find what they wrote, but uses Apache
     * Kafka's format for its type and has no units.
     *
     * @param set the value in the topic's settings
     * @param config all of the topic's settings
     */
    public String told(String set, TopicConfig config) {
        String plain = set.strip();
        return switch (type) {
            case INT, LONG ->
                NUMBER.matcher(plain).matches() ? Long.toString(Long.parseLong(plain)) : withoutUnit(plain, config);
            case LIST -> SPACE.matcher(plain).replaceAll(",");
            case DOUBLE -> Double.toString(Double.parseDouble(plain));
            case BOOLEAN -> plain.toLowerCase(Locale.ROOT);
            case STRING -> plain;
        };
    }

    /**
     * Normalizes a value for storage. Booleans become lowercase, and settings that have no effect lose their unit.
     */
    public static String stored(String name, String value) {
        TopicSetting setting = TopicSettings.BY_NAME.get(name);
        if (setting == null) {
            return value;
        }
        return switch (setting.type) {
            case BOOLEAN -> value.toLowerCase(Locale.ROOT);
            case INT, LONG -> hasEffect(name) ? value : setting.withoutHintsUnit(value);
            default -> value;
        };
    }

    private String withoutHintsUnit(String value) {
        var _ = apply(TopicConfig.defaults(LogConfig.DEFAULT, 1, TopicConfig.Retention.DEFAULT), value);
        refuseAmbiguous(name, value);
        return Long.toString(TopicHints.plainNumber(name, value));
    }

    /** Applies {@link #stored(String, String)} to all of a topic's settings. */
    public static Map<String, String> stored(Map<String, String> configs) {
        Map<String, String> stored = new TreeMap<>(configs);
        stored.replaceAll(TopicSetting::stored);
        return stored;
    }

    /** The effective size may be lower than the one that was set. */
    private String withoutUnit(String set, TopicConfig config) {
        return name.equals(MAX_MESSAGE_BYTES) ? Long.toString(Quantities.bytes(set)) : text.apply(config);
    }

    /**
     * A topic's own settings as reported in the metadata for gokafka's native clients. {@code max.message.bytes} is capped at the effective
     * limit, because clients use it to size their batches.
     */
    public static Map<String, String> limited(Map<String, String> configs) {
        String set = configs.get(MAX_MESSAGE_BYTES);
        if (set == null || TopicSettings.isAtMost(TopicSettings.LARGEST_BATCH, set)) {
            return configs;
        }
        Map<String, String> told = new HashMap<>(configs);
        told.put(MAX_MESSAGE_BYTES, Long.toString(TopicSettings.LARGEST_BATCH));
        return told;
    }

    /** Whether a mirror keeps this setting in sync with its source. Replication settings are specific to this cluster. */
    public static boolean isFollowedByCopies(String name) {
        return !name.equals("min.insync.replicas")
                && !name.equals("unclean.leader.election.enable")
                && TopicSettings.EFFECTIVE.stream().anyMatch(setting -> setting.name.equals(name));
    }

    /** Whether the kernel or an installed feature has a setting. */
    public static boolean isKnown(String name) {
        return TopicSettings.BY_NAME.containsKey(name);
    }

    /** Whether a setting affects the broker's behavior. The others are only stored and returned, for tools that set them. */
    public static boolean hasEffect(String name) {
        return name.equals("errors.deadletterqueue.group.enable")
                || (!name.equals("unclean.leader.election.enable")
                        && TopicHints.ALL.stream().noneMatch(hint -> hint.name.equals(name)));
    }

    /**
     * Throws {@link RequestException} with {@code INVALID_CONFIG} if a new duration for a topic or broker could mean months. Durations that
     * are already stored still mean minutes.
     */
    public static void refuseAmbiguous(String name, String value) {
        Quantities.ambiguity(value).filter(_ -> name.endsWith(".ms")).ifPresent(advice -> {
            throw TopicConfig.invalid("setting '" + name + "': " + advice);
        });
    }

    /** Whether the value is a comma-separated list. */
    public boolean isList() {
        return type == DescribeConfig.Type.LIST;
    }

    /** Whether this is an alias of another setting. A topic's description only lists an alias if it is set. */
    public boolean isAlias() {
        return TopicSettings.PROVIDERS.stream().anyMatch(provider -> provider.isAlias(name));
    }
}
