package io.gokafka.cli.command;

import io.gokafka.cli.error.CliException;
import io.gokafka.common.text.Suggestions;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Looks up a command by name, and suggests alternatives if there is none. */
public final class Commands {
    /** Only very general verbs, such as {@code delete}, match more nouns than this. */
    private static final int MAX_SUGGESTIONS = 4;

    private Commands() {}

    /** All commands, in the order that the help lists them. */
    public static List<CommandSpec> all() {
        return Arrays.stream(FirstWord.values())
                .flatMap(first -> first.commands().stream())
                .toList();
    }

    /**
     * Translates another tool's name for a command.
     *
     * @throws CliException if the user needs a different command
     */
    public static List<String> translated(List<String> words) {
        boolean ours = find(words).isPresent();
        if (ours && words.size() > 1 && words.getFirst().equals("cluster")) {
            var _ = CommandAliases.translate(words.subList(1, words.size())); // throws with advice for "cluster info"
        }
        return ours ? words : CommandAliases.translate(words);
    }

    /**
     * Finds the command that a command line starts with.
     *
     * @throws CliException with the closest commands, if there is none
     */
    public static CommandSpec named(List<String> words) {
        return find(words).orElseThrow(() -> unknown(words));
    }

    /** A noun's subcommands. */
    static List<String> under(String noun) {
        return FirstWord.of(noun).map(FirstWord::verbs).orElse(List.of());
    }

    private static Optional<CommandSpec> find(List<String> words) {
        return FirstWord.of(words.getFirst())
                .filter(first ->
                        !first.isNoun() || (words.size() > 1 && first.verbs().contains(words.get(1))))
                .map(first -> first.isNoun()
                        ? first.command(words.get(1))
                        : first.commands().getFirst());
    }

    private static CliException unknown(List<String> words) {
        String first = words.getFirst();
        if (first.startsWith("-")) {
            return CliException.usage("expected a command, but found the flag '" + first + "'; see 'gokafka help'");
        }
        List<String> verbs = under(first);
        if (verbs.isEmpty()) {
            return CliException.usage(
                    "unknown command '" + first + "'" + Suggestions.question(nearest(first)) + "; see 'gokafka help'");
        }
        String error = words.size() < 2
                ? "'" + first + "' requires a subcommand: " + String.join(", ", verbs)
                : "unknown command '" + first + " " + words.get(1) + "'" + Suggestions.didYouMean(words.get(1), verbs);
        return CliException.usage(error + "; see 'gokafka help " + first + "'");
    }

    /** The word may be a misspelled first word, or a verb without its noun. */
    private static List<String> nearest(String word) {
        List<String> names = all().stream().map(CommandSpec::name).toList();
        List<String> known = Stream.concat(
                        Arrays.stream(FirstWord.values()).map(FirstWord::word),
                        Arrays.stream(FirstWord.values()).flatMap(first -> first.verbs().stream()))
                .toList();
        return Suggestions.near(word, known).stream()
                .flatMap(near -> FirstWord.of(near).isPresent()
                        ? Stream.of(near)
                        : names.stream().filter(name -> name.endsWith(" " + near)))
                .limit(MAX_SUGGESTIONS)
                .toList();
    }
}
