package io.gokafka.cli.command;

import io.gokafka.cli.error.CliException;
import io.gokafka.common.text.Suggestions;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the command that some words name, or says what the words may have meant. */
public final class Commands {
    /** More nouns than these share only the most general verbs, such as {@code delete}. */
    private static final int MAX_SUGGESTIONS = 4;

    private Commands() {}

    /** In the order of the help. */
    public static List<CommandSpec> all() {
        return Arrays.stream(FirstWord.values())
                .flatMap(first -> first.commands().stream())
                .toList();
    }

    /**
     * Words with the command in our terms, where people name it as other tools do.
     *
     * @throws CliException when another command does what is wanted
     */
    public static List<String> translated(List<String> words) {
        boolean ours = find(words).isPresent();
        if (ours && words.size() > 1 && words.getFirst().equals("cluster")) {
            var _ = CommandAliases.translate(words.subList(1, words.size())); // "cluster info" is told what to type
        }
        return ours ? words : CommandAliases.translate(words);
    }

    /**
     * The command that some words begin with.
     *
     * @throws CliException that names the nearest commands
     */
    public static CommandSpec named(List<String> words) {
        return find(words).orElseThrow(() -> unknown(words));
    }

    /** The second words of the commands that begin with a word. */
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
        String mistake = words.size() < 2
                ? "'" + first + "' requires a subcommand: " + String.join(", ", verbs)
                : "unknown command '" + first + " " + words.get(1) + "'" + Suggestions.didYouMean(words.get(1), verbs);
        return CliException.usage(mistake + "; see 'gokafka help " + first + "'");
    }

    /** The word may be a misspelt first word, or a verb without its noun. */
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
