package io.gokafka.broker.feature.validation;

import io.gokafka.api.config.Quantities;
import io.gokafka.api.request.DescribeConfig;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.feature.validation.SchemaRequirements.Requirement;
import io.gokafka.broker.feature.validation.SchemaRequirements.Strategy;
import io.gokafka.broker.topic.TopicConfig;
import io.gokafka.broker.topic.TopicSetting;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The topic settings for {@link SchemaRequirements}. Each setting has Confluent's name, and Redpanda's name as an alias. */
public final class SchemaSettings implements TopicSetting.Provider {
    private static final String PACKAGE = "io.confluent.kafka.serializers.subject.";
    private static final String ALIAS = "redpanda.";

    private record Synonyms(TopicSetting setting, TopicSetting alias) {
        static Synonyms of(TopicSetting setting, String alias) {
            return new Synonyms(
                    setting,
                    new TopicSetting(
                            alias,
                            setting.type(),
                            setting.allowed(),
                            "Redpanda's alias for " + setting.name() + ".",
                            setting.text(),
                            setting.change()));
        }
    }

    private static final List<Synonyms> SYNONYMS = Arrays.stream(RecordPart.values())
            .flatMap(part -> Stream.of(
                    Synonyms.of(validation(part), ALIAS + part.word() + ".schema.id.validation"),
                    Synonyms.of(strategy(part), ALIAS + part.word() + ".subject.name.strategy")))
            .toList();

    private static final List<TopicSetting> ALL = SYNONYMS.stream()
            .flatMap(pair -> Stream.of(pair.setting(), pair.alias()))
            .toList();

    @Override
    public List<TopicSetting> settings() {
        return ALL;
    }

    /** Whether a name is one of these settings. */
    static boolean contains(String name) {
        return ALL.stream().anyMatch(setting -> setting.name().equals(name));
    }

    @Override
    public boolean isAlias(String name) {
        return name.startsWith(ALIAS) && contains(name);
    }

    /**
     * Rejects a setting and its alias with different values.
     *
     * @throws RequestException {@code INVALID_CONFIG}
     */
    static void checkAliases(Map<String, String> configs, TopicConfig defaults) {
        for (Synonyms pair : SYNONYMS) {
            String value = configs.get(pair.setting().name());
            String other = configs.get(pair.alias().name());
            if (value != null
                    && other != null
                    && !pair.setting()
                            .apply(defaults, value)
                            .equals(pair.alias().apply(defaults, other))) {
                throw new RequestException(
                        ErrorCode.INVALID_CONFIG,
                        "'" + pair.setting().name() + "' and '"
                                + pair.alias().name()
                                + "' are aliases for the same topic setting but have different values, '"
                                + value
                                + "' and '" + other + "'; remove one of them");
            }
        }
    }

    /** The names without the aliases. */
    static List<String> names() {
        return SYNONYMS.stream().map(pair -> pair.setting().name()).toList();
    }

    static SchemaRequirements requirements(TopicConfig config) {
        return new SchemaRequirements(demand(RecordPart.KEY, config), demand(RecordPart.VALUE, config));
    }

    private static Requirement demand(RecordPart part, TopicConfig config) {
        return new Requirement(
                Boolean.parseBoolean(config.checked().get(switchOf(part))),
                Strategy.valueOf(config.checked().getOrDefault(strategyOf(part), Strategy.TOPIC_NAME.name())));
    }

    private static String switchOf(RecordPart part) {
        return part == RecordPart.KEY ? "confluent.key.schema.validation" : "confluent.value.schema.validation";
    }

    private static String strategyOf(RecordPart part) {
        return part == RecordPart.KEY ? "confluent.key.subject.name.strategy" : "confluent.value.subject.name.strategy";
    }

    private static TopicSetting validation(RecordPart part) {
        return new TopicSetting(
                switchOf(part),
                DescribeConfig.Type.BOOLEAN,
                "true, false",
                "Whether each " + part.word() + " must start with the ID of a schema registered for the topic."
                        + " A null " + part.word() + " is always accepted.",
                config -> Boolean.toString(demand(part, config).isOn()),
                (config, text) -> config.withChecked(switchOf(part), Boolean.toString(Quantities.flag(text))));
    }

    private static TopicSetting strategy(RecordPart part) {
        return new TopicSetting(
                strategyOf(part),
                DescribeConfig.Type.STRING,
                "TopicNameStrategy, RecordNameStrategy, TopicRecordNameStrategy, optionally prefixed with " + PACKAGE,
                "Subject that a " + part.word() + "'s schema must be registered under: TOPIC-" + part.word()
                        + ", the schema's record name, or TOPIC-NAME.",
                config -> PACKAGE + demand(part, config).strategy().text(),
                (config, text) ->
                        config.withChecked(strategyOf(part), strategy(text).name()));
    }

    private static Strategy strategy(String text) {
        return Arrays.stream(Strategy.values())
                .filter(strategy -> text.equals(strategy.text()) || text.equals(PACKAGE + strategy.text()))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("unknown subject name strategy"));
    }
}
