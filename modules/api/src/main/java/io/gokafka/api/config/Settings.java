package io.gokafka.api.config;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The text of a configuration, read through {@link ConfigKey keys}. Immutable.
 *
 * @param values the text of each key; absent keys have their defaults
 */
public record Settings(Map<String, String> values) {
    public Settings {
        values = Map.copyOf(values);
    }

    /** Empty settings, in which every key has its default. */
    public static Settings defaults() {
        return new Settings(Map.of());
    }

    /**
     * The value of a key, or its default.
     *
     * @throws ConfigException with the key, the value and what is allowed
     */
    public <T> T get(ConfigKey<T> key) {
        String text = values.getOrDefault(key.name(), key.effectiveDefault()).strip();
        try {
            return key.parser().apply(text);
        } catch (IllegalArgumentException | ArithmeticException e) {
            String reason = ValueSlips.advice(text).orElse(e.getMessage());
            throw new ConfigException("invalid value '" + text + "' for setting '" + key.name() + "': " + reason
                    + "; allowed: " + key.allowed());
        }
    }

    /**
     * The same settings, in which a key and all its aliases have the value of the first one that is set.
     *
     * @param aliases for the name of a key, its other names in the order of their precedence
     */
    public Settings withAliases(Map<String, List<String>> aliases) {
        Map<String, String> resolved = new HashMap<>(values);
        aliases.forEach((key, others) -> {
            List<String> names = Stream.concat(Stream.of(key), others.stream()).toList();
            names.stream()
                    .filter(values::containsKey)
                    .findFirst()
                    .ifPresent(first -> names.forEach(name -> resolved.put(name, values.get(first))));
        });
        return new Settings(resolved);
    }

    /** Whether the key is set explicitly. */
    public boolean isSet(ConfigKey<?> key) {
        return values.containsKey(key.name());
    }
}
