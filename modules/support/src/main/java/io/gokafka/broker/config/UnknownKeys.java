package io.gokafka.broker.config;

import io.gokafka.common.text.Suggestions;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Builds the messages for undeclared names, which say where the name was found, what it may have meant, and where the valid names are
 * listed.
 */
final class UnknownKeys {
    /** Follows the last of the messages. */
    static final String WHERE =
            "for all settings, see conf/gokafka.properties in the installation, or docs/reference/configuration.md";

    private static final int MAX_LISTED = 3;

    private UnknownKeys() {}

    /** A sentence about one name; {@link #WHERE} should follow the last one. */
    static String message(String what, String name, String origin, Collection<String> known) {
        List<String> near = near(name, known);
        String hint = near.isEmpty() ? "" : "; did you mean '" + String.join("' or '", near) + "'?";
        return "unknown " + what + " '" + name + "' (" + origin + ")" + hint;
    }

    /**
     * A sentence about a name, if it is a Kafka broker setting.
     *
     * @param written the name as the user wrote it
     */
    static Optional<String> ofKafka(String written, String kafkaName, LoadedConfig.Entry entry) {
        return KafkaNames.advice(kafkaName, entry.value())
                .map(advice -> "setting '" + written + "' (" + entry.origin() + ") is a Kafka setting; " + advice);
    }

    private static List<String> near(String name, Collection<String> known) {
        Optional<String> nearest = nearest(name, known);
        return nearest.map(List::of)
                .orElseGet(() -> known.stream()
                        .filter(candidate -> candidate.contains(name) && name.length() > 3)
                        .sorted(Comparator.comparingInt(String::length))
                        .limit(MAX_LISTED)
                        .toList());
    }

    /** The most similar name, if it is close enough to be a typo. */
    static Optional<String> nearest(String name, Collection<String> known) {
        return known.stream()
                .min(Comparator.<String>comparingInt(candidate -> distance(name, candidate))
                        .thenComparing(Comparator.naturalOrder()))
                .filter(candidate -> distance(name, candidate) <= Math.max(2, candidate.length() / 3));
    }

    /** Long names are not similar to anything. */
    private static int distance(String name, String candidate) {
        return name.length() > 100 ? Integer.MAX_VALUE : Suggestions.distance(name, candidate);
    }
}
