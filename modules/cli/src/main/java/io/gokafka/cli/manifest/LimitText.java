package io.gokafka.cli.manifest;

import io.gokafka.api.config.Quantities;
import io.gokafka.api.config.ValueMistakes;
import io.gokafka.api.request.PrefixLimit;
import io.gokafka.common.text.TerminalText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Parses prefixes and their limits as they appear in commands and files. Invalid input throws {@link IllegalArgumentException} or {@link
 * ArithmeticException}.
 */
public final class LimitText {
    private LimitText() {}

    /** Parses {@code shop.*} or {@code shop.}. An empty variable in a script must not limit all topics. */
    public static String prefix(String text) {
        if (text.isEmpty() || !text.matches("[A-Za-z0-9._-]*\\*?")) {
            throw new IllegalArgumentException("'" + TerminalText.printable(text)
                    + "' is not a valid topic prefix; use a pattern such as 'shop.*', or '*' for all topics");
        }
        return text.replace("*", "");
    }

    /** Warnings about limits so small that their unit is probably missing. */
    public static List<String> warnings(Map<PrefixLimit, Long> limits) {
        return new TreeMap<>(limits)
                .entrySet().stream()
                        .flatMap(limit -> hint(limit.getKey(), limit.getValue().toString()).stream())
                        .toList();
    }

    private static Optional<String> hint(PrefixLimit kind, String number) {
        return switch (kind) {
            case MAX_PARTITIONS, MIN_REPLICATION_FACTOR -> Optional.empty();
            case MAX_BYTES -> ValueMistakes.bareBytes(kind.key(), number);
            case MAX_RETENTION -> ValueMistakes.bareMillis(kind.key(), number);
        };
    }

    /** Parses the output of {@link PrefixLimit#text}. */
    public static long value(PrefixLimit kind, String text) {
        return switch (kind) {
            case MAX_PARTITIONS, MIN_REPLICATION_FACTOR -> Quantities.number(text);
            case MAX_BYTES -> Quantities.bytes(text);
            case MAX_RETENTION -> {
                Quantities.ambiguity(text).ifPresent(advice -> {
                    throw new IllegalArgumentException(advice);
                });
                yield Quantities.duration(text).toMillis();
            }
        };
    }
}
