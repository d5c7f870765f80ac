package io.gokafka.cli.completion;

import io.gokafka.cli.args.Flag;
import java.util.Arrays;
import java.util.List;

/** How to complete a value. */
sealed interface ValueKind {
    /** One of a fixed set of words. */
    record Words(List<String> words) implements ValueKind {}

    /** A file, or only a directory. */
    record File(boolean folder) implements ValueKind {}

    /**
     * A name from the cluster.
     *
     * @param kind the command that lists them: {@code topics}, {@code groups}, {@code transactions} or {@code brokers}
     */
    record Named(String kind) implements ValueKind {}

    /** A value that cannot be completed. */
    record Other() implements ValueKind {}

    /** How to complete a flag's value. */
    static ValueKind value(Flag flag) {
        return switch (flag.name()) {
            case "--topic" -> new Named("topics");
            case "--group", "--queue" -> new Named("groups");
            default -> of(flag.placeholder());
        };
    }

    /** How to complete a command's first positional argument. */
    static ValueKind argument(String command, String arguments) {
        String group = command.split(" ")[0];
        if (arguments.contains("TOPIC")) {
            return new Named("topics");
        }
        boolean exists = List.of("NAME", "NAME...", "[NAME]", "ID").contains(arguments)
                && !command.equals("topics create")
                && !group.equals("contexts");
        return exists ? new Named(group) : of(arguments);
    }

    private static ValueKind of(String placeholder) {
        return switch (placeholder) {
            case "FILE" -> new File(false);
            case "FOLDER", "DIR" -> new File(true);
            default -> {
                List<String> words = placeholder.indexOf('|') < 0
                        ? List.of()
                        : Arrays.stream(placeholder.split("\\|"))
                                .filter(word -> word.matches("[a-z_]+"))
                                .toList();
                yield words.isEmpty() ? new Other() : new Words(words);
            }
        };
    }
}
