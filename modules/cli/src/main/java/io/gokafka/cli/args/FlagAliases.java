package io.gokafka.cli.args;

import io.gokafka.cli.error.CliException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Translates other tools' flags into a command's own. Its own flags take precedence, so an alias never changes their meaning. */
public final class FlagAliases {
    /** No aliases. */
    public static final FlagAliases NONE = new FlagAliases(Map.of());

    private final Map<String, FlagAlias> table;

    /** Takes the aliases by their spelling, such as {@code -t}. */
    public FlagAliases(Map<String, FlagAlias> table) {
        this.table = Map.copyOf(table);
    }

    /** A flag's one-letter aliases, for the help. */
    public List<String> lettersOf(Flag flag) {
        return table.entrySet().stream()
                .filter(entry ->
                        entry.getKey().length() == 2 && entry.getValue().equals(new FlagAlias.Same(flag.name())))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    /**
     * A translated command line.
     *
     * @param arguments positional arguments that were given as flags, which go before the others
     * @param words everything else
     */
    record Translation(List<String> arguments, List<String> words) {}

    Translation translate(List<String> words, List<Flag> known) {
        Translator translator = new Translator(words, known);
        translator.run();
        return new Translation(translator.arguments, translator.ours);
    }

    private Optional<FlagAlias> find(String word) {
        if (!ParsedArguments.isFlag(word)) {
            return Optional.empty();
        }
        String name = hasAttachedValue(word) ? word.substring(0, 2) : word.split("=", 2)[0];
        FlagAlias exact = table.get(name);
        return Optional.ofNullable(
                exact == null && name.length() > 2 ? table.get(ParsedArguments.normalized(word)) : exact);
    }

    /** Matches {@code -n5}, but not {@code -test}, which is a typo rather than {@code -t est}. */
    private static boolean hasAttachedValue(String word) {
        return word.matches("-[A-Za-z][0-9]+");
    }

    /** Translates one command line. */
    private final class Translator {
        private final List<String> words;
        private final List<Flag> known;
        private final List<String> arguments = new ArrayList<>();
        private final List<String> ours = new ArrayList<>();
        private int next;

        Translator(List<String> words, List<Flag> known) {
            this.words = words;
            this.known = known;
        }

        void run() {
            while (next < words.size()) {
                String word = words.get(next++);
                if (word.equals("--")) {
                    ours.addAll(words.subList(next - 1, words.size()));
                    return;
                }
                Optional<Flag> flag =
                        ParsedArguments.isFlag(word) ? ParsedArguments.find(word, known) : Optional.empty();
                Optional<FlagAlias> alias = flag.isPresent() ? Optional.empty() : find(word);
                if (alias.isPresent()) {
                    replace(word, alias.get());
                } else {
                    ours.add(word);
                    copyValue(flag, word.indexOf('=') >= 0);
                }
            }
        }

        private void replace(String word, FlagAlias alias) {
            int equals = word.indexOf('=');
            Optional<String> attached = hasAttachedValue(word)
                    ? Optional.of(word.substring(2))
                    : equals < 0 ? Optional.empty() : Optional.of(word.substring(equals + 1));
            switch (alias) {
                case FlagAlias.Same(String flag) -> {
                    ours.add(flag + attached.map(value -> "=" + value).orElse(""));
                    copyValue(ParsedArguments.find(flag, known), attached.isPresent());
                }
                case FlagAlias.Pair(String flag, String value) -> ours.add(flag + "=" + value);
                case FlagAlias.Argument() -> arguments.add(attached.orElseGet(() -> following(word)));
                case FlagAlias.Nothing() -> {}
                case FlagAlias.Other(String advice) ->
                    throw CliException.usage(word.split("=", 2)[0] + " is not supported by this command: " + advice);
            }
        }

        /** A flag's value is never translated, even if it looks like a flag. */
        private void copyValue(Optional<Flag> flag, boolean isAttached) {
            if (flag.filter(Flag::takesValue).isPresent() && !isAttached && next < words.size()) {
                ours.add(words.get(next++));
            }
        }

        private String following(String word) {
            if (next >= words.size()) {
                throw CliException.usage(word + " requires a value");
            }
            return words.get(next++);
        }
    }
}
