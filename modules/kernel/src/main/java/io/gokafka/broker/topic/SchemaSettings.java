package io.gokafka.broker.topic;

import io.gokafka.api.request.DescribeConfig;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.topic.SchemaDemands.Demand;
import io.gokafka.broker.topic.SchemaDemands.Strategy;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The topic settings for {@link SchemaDemands}. Each setting has Confluent's name, and Redpanda's name as an alias. */
public final class SchemaSettings {
    private static final String PACKAGE = "io.confluent.kafka.serializers.subject.";
    private static final String ALIAS = "redpanda.";

    private enum Part {
        KEY,
        VALUE;

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        Demand of(TopicConfig config) {
            return this == KEY ? config.schemas().key() : config.schemas().value();
        }

        TopicConfig change(TopicConfig config, UnaryOperator<Demand> change) {
            SchemaDemands now = config.schemas();
            return config.with(
                    this == KEY
                            ? new SchemaDemands(change.apply(now.key()), now.value())
                            : new SchemaDemands(now.key(), change.apply(now.value())));
        }
    }

    private record Synonyms(TopicSetting setting, TopicSetting alias) {
        static Synonyms of(TopicSetting setting, String alias) {
            return new Synonyms(
                    setting,
                    new TopicSetting(
                            alias,
                            setting.type(),
                            setting.allowed(),
                            "Redpanda's name of " + setting.name() + ".",
                            setting.text(),
                            setting.change()));
        }
    }

    private static final List<Synonyms> SYNONYMS = Arrays.stream(Part.values())
            .flatMap(part -> Stream.of(
                    Synonyms.of(validation(part), ALIAS + part.word() + ".schema.id.validation"),
                    Synonyms.of(strategy(part), ALIAS + part.word() + ".subject.name.strategy")))
            .toList();

    static final List<TopicSetting> ALL = SYNONYMS.stream()
            .flatMap(pair -> Stream.of(pair.setting(), pair.alias()))
            .toList();

    private SchemaSettings() {}

    /** Whether a name is one of these settings. Only a cluster with the feature level of schemas may store them. */
    public static boolean contains(String name) {
        return ALL.stream().anyMatch(setting -> setting.name().equals(name));
    }

    /** Whether a name is an alias. A topic's description lists an alias only where the alias is set. */
    public static boolean isAlias(String name) {
        return name.startsWith(ALIAS) && contains(name);
    }

    /**
     * Refuses a setting and its alias with different values.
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
                throw TopicConfig.invalid("'" + pair.setting().name() + "' and '"
                        + pair.alias().name() + "' are two names of one topic setting, and have the values '" + value
                        + "' and '" + other + "': delete one of them");
            }
        }
    }

    private static TopicSetting validation(Part part) {
        return new TopicSetting(
                "confluent." + part.word() + ".schema.validation",
                DescribeConfig.Type.BOOLEAN,
                "true, false",
                "Whether each " + part.word() + " must begin with the id of a schema that is registered for the topic."
                        + " A null " + part.word() + " is always accepted.",
                config -> Boolean.toString(part.of(config).isOn()),
                (config, text) -> part.change(config, now -> new Demand(flag(text), now.strategy())));
    }

    private static TopicSetting strategy(Part part) {
        return new TopicSetting(
                "confluent." + part.word() + ".subject.name.strategy",
                DescribeConfig.Type.STRING,
                "TopicNameStrategy, RecordNameStrategy, TopicRecordNameStrategy, each also behind " + PACKAGE,
                "Under which subject the schema of a " + part.word() + " must be registered: TOPIC-" + part.word()
                        + ", the name of the schema's record, or TOPIC-NAME.",
                config -> PACKAGE + part.of(config).strategy().text(),
                (config, text) -> part.change(config, now -> new Demand(now.isOn(), strategy(text))));
    }

    private static boolean flag(String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "true" -> true;
            case "false" -> false;
            default -> throw new IllegalArgumentException("it is neither of the two");
        };
    }

    private static Strategy strategy(String text) {
        return Arrays.stream(Strategy.values())
                .filter(strategy -> text.equals(strategy.text()) || text.equals(PACKAGE + strategy.text()))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no such strategy"));
    }
}
