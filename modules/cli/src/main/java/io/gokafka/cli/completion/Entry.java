package io.gokafka.cli.completion;

import io.gokafka.cli.args.Flag;
import java.util.List;

/**
 * What completion needs to know about a command.
 *
 * @param name such as {@code topics create}
 * @param argument its positional argument
 * @param summary one line
 * @param flags its flags
 */
public record Entry(String name, ValueKind argument, String summary, List<Flag> flags) {
    public Entry {
        flags = List.copyOf(flags);
    }

    /** Takes the arguments as the help shows them. */
    public static Entry of(String name, String arguments, String summary, List<Flag> flags) {
        return new Entry(name, ValueKind.argument(name, arguments), summary, flags);
    }

    /** The first word of its name. */
    String first() {
        return name.split(" ")[0];
    }

    /** The second word of its name, or nothing. */
    String second() {
        return name.contains(" ") ? name.substring(name.indexOf(' ') + 1) : "";
    }
}
