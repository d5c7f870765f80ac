package io.gokafka.cli.args;

import io.gokafka.cli.error.CliException;
import io.gokafka.common.text.Suggestions;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A command line, split into flags and positional arguments.
 *
 * <p>A flag may start with one dash or two, use dashes or underscores ({@code -grpc_addr}, {@code --grpc-addr}), and have its value after
 * {@code =}. Everything after {@code --} is positional.
 *
 * @param flags the flags in the order given, under their canonical names
 * @param plain the positional arguments, exactly as given
 */
public record ParsedArguments(List<Use> flags, List<String> plain) {
    public ParsedArguments {
        flags = List.copyOf(flags);
        plain = List.copyOf(plain);
    }

    /**
     * One occurrence of a flag.
     *
     * @param flag the flag
     * @param value its value; empty for a switch
     */
    public record Use(Flag flag, Optional<String> value) {}

    /**
     * Parses a command line.
     *
     * @param command the command's name, for error messages
     * @throws CliException if a flag is unknown or has no value
     */
    public static ParsedArguments sort(String command, List<String> words, List<Flag> known) {
        List<Use> flags = new ArrayList<>();
        List<String> plain = new ArrayList<>();
        for (int i = 0; i < words.size(); i++) {
            String word = words.get(i);
            if (word.equals("--")) {
                plain.addAll(words.subList(i + 1, words.size()));
                break;
            }
            if (!isFlag(word)) {
                plain.add(word);
                continue;
            }
            Flag flag = find(word, known).orElseThrow(() -> unknown(command, word, known));
            int equals = word.indexOf('=');
            if (!flag.takesValue()) {
                flags.add(new Use(flag, withoutValue(flag, equals)));
            } else if (equals >= 0) {
                flags.add(new Use(flag, Optional.of(word.substring(equals + 1))));
            } else {
                flags.add(new Use(flag, Optional.of(following(words, ++i, flag, known))));
            }
        }
        flags.stream()
                .map(Use::flag)
                .filter(flag -> !flag.isRepeatable())
                .filter(flag ->
                        flags.stream().filter(use -> use.flag().equals(flag)).count() > 1)
                .findFirst()
                .ifPresent(flag -> {
                    throw CliException.usage(flag.name() + " may be specified only once");
                });
        return new ParsedArguments(flags, plain);
    }

    /** The canonical spelling of a flag: {@code -grpc_addr=x} becomes {@code --grpc-addr}. */
    static String normalized(String word) {
        int equals = word.indexOf('=');
        String name = equals < 0 ? word : word.substring(0, equals);
        String bare = name.substring(name.startsWith("--") ? 2 : 1);
        return "--" + bare.replace('_', '-').toLowerCase(Locale.ROOT);
    }

    /** A lone dash conventionally means standard input, so it is positional. */
    static boolean isFlag(String word) {
        return word.length() > 1 && word.charAt(0) == '-';
    }

    static Optional<Flag> find(String word, List<Flag> known) {
        String name = normalized(word);
        return known.stream()
                .filter(flag -> flag.names().contains(word) || flag.names().contains(name))
                .findFirst();
    }

    private static boolean isKnownFlag(String word, List<Flag> known) {
        return isFlag(word) && find(word, known).isPresent();
    }

    private static Optional<String> withoutValue(Flag flag, int equals) {
        if (equals >= 0) {
            throw CliException.usage(flag.name() + " does not take a value; remove the '=' and what follows it");
        }
        return Optional.empty();
    }

    /** A value may start with a dash ({@code --from -1h}), but a known flag in its place means that the value is missing. */
    private static String following(List<String> words, int index, Flag flag, List<Flag> known) {
        if (index >= words.size() || isKnownFlag(words.get(index), known)) {
            throw CliException.usage(flag.name() + " requires a value: " + flag.usage());
        }
        return words.get(index);
    }

    private static CliException unknown(String command, String word, List<Flag> known) {
        List<String> names = known.stream().map(Flag::name).toList();
        String near = Suggestions.didYouMean(normalized(word), names);
        return CliException.usage("unknown flag " + word + " for '" + command + "'" + near + "; see 'gokafka help "
                + command + "'; put -- before a positional argument that starts with a dash");
    }
}
