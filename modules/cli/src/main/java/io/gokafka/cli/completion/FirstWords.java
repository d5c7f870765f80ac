package io.gokafka.cli.completion;

import java.util.List;
import java.util.stream.Collectors;

/** Groups commands by their first word. */
final class FirstWords {
    private FirstWords() {}

    /** A noun's subcommands. */
    static List<Entry> within(String first, List<Entry> commands) {
        return commands.stream()
                .filter(command ->
                        command.first().equals(first) && !command.second().isEmpty())
                .toList();
    }

    /** Describes a first word by its summary, or by its subcommands. */
    static String about(String first, List<Entry> commands) {
        return commands.stream()
                .filter(command -> command.name().equals(first))
                .findFirst()
                .map(Entry::summary)
                .orElseGet(() ->
                        within(first, commands).stream().map(Entry::second).collect(Collectors.joining(", ")));
    }
}
