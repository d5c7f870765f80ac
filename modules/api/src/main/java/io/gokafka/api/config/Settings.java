package io.gokafka.api.config;

import java.util.Map;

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
            String reason = ValueMistakes.advice(text).orElse(e.getMessage());
            throw new ConfigException("invalid value '" + text + "' for setting '" + key.name() + "': " + reason
                    + "; allowed: " + key.allowed());
        }
    }

    /** Whether the key is set explicitly. */
    public boolean isSet(ConfigKey<?> key) {
        return values.containsKey(key.name());
    }
}
