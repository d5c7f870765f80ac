package io.gokafka.cli.manifest;

import io.gokafka.api.config.Quantities;
import io.gokafka.cli.error.CliException;
import io.gokafka.common.text.Suggestions;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * A YAML value. Scalars stay text, so a topic called {@code 007} or {@code no} keeps its name. A value of the wrong type throws {@link
 * CliException} with its line number.
 */
sealed interface Yaml {
    Place place();

    record Nothing(Place place) implements Yaml {}

    record Text(Place place, String value) implements Yaml {}

    record Sequence(Place place, List<Yaml> values) implements Yaml {}

    record Mapping(Place place, SequencedMap<String, Entry> byKey) implements Yaml {}

    record Entry(Place place, String key, Yaml value) {}

    default String text() {
        if (this instanceof Text text) {
            return text.value();
        }
        throw place().error(
                        this instanceof Nothing
                                ? "the value is missing; use \"\" for an empty string, or \"null\" for the word null"
                                : "expected a single value, not a list or map");
    }

    default int number(int least, int most) {
        String text = text();
        if (!text.matches("\\+?\\d{1,9}") || Integer.parseInt(text) < least || Integer.parseInt(text) > most) {
            throw place().error("invalid value '" + text + "'; expected an integer from " + least + " to " + most);
        }
        return Integer.parseInt(text);
    }

    default boolean flag() {
        try {
            return Quantities.flag(text());
        } catch (IllegalArgumentException _) {
            throw place().error("invalid value '" + text() + "'; expected true or false");
        }
    }

    default String oneOf(String... words) {
        if (!List.of(words).contains(text())) {
            throw place().error("invalid value '" + text() + "'; expected one of " + String.join(", ", words));
        }
        return text();
    }

    /** A single value counts as a list of one. */
    default List<Yaml> items() {
        return switch (this) {
            case Nothing _ -> List.of();
            case Sequence list -> list.values();
            case Text _, Mapping _ -> List.of(this);
        };
    }

    default List<Entry> entries() {
        return switch (this) {
            case Nothing _ -> List.of();
            case Mapping map -> List.copyOf(map.byKey().values());
            case Text _, Sequence _ ->
                throw place().error(
                                "expected lines of the form 'NAME: ...', with a space after the colon and no leading dash");
        };
    }

    /** Rejects other keys, because a misspelled key would be silently ignored. */
    default Yaml only(List<String> keys) {
        for (Entry entry : entries()) {
            if (!keys.contains(entry.key())) {
                throw entry.place()
                        .error("unknown key '" + entry.key() + "'" + Suggestions.didYouMean(entry.key(), keys)
                                + "; expected one of " + String.join(", ", keys));
            }
        }
        return this;
    }

    default Optional<Yaml> find(String key) {
        return this instanceof Mapping map
                ? Optional.ofNullable(map.byKey().get(key)).map(Entry::value)
                : Optional.empty();
    }

    /** A missing key counts as an empty list or map. */
    default Yaml section(String key) {
        return find(key).orElseGet(() -> new Nothing(place()));
    }
}
