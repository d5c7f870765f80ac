package io.gokafka.cli.args;

import java.util.List;
import java.util.stream.Stream;

/**
 * A command's flag.
 *
 * @param names its spellings, starting with the canonical one
 * @param placeholder represents the value in the help; empty for a switch
 * @param description the help text
 * @param takesValue whether a value follows it
 * @param isRepeatable whether it may be given more than once
 * @param isCommon whether it is one of the {@link CommonFlags}
 */
public record Flag(
        List<String> names,
        String placeholder,
        String description,
        boolean takesValue,
        boolean isRepeatable,
        boolean isCommon) {
    public Flag {
        names = List.copyOf(names);
    }

    /** Returns a copy with additional spellings. */
    public Flag withNames(List<String> more) {
        List<String> all = Stream.concat(names.stream(), more.stream()).toList();
        return new Flag(all, placeholder, description, takesValue, isRepeatable, isCommon);
    }

    /** The canonical spelling. */
    public String name() {
        return names.getFirst();
    }

    /** The flag as the help shows it, such as {@code --id NAME}. */
    public String usage() {
        return String.join(", ", names) + (takesValue ? " " + placeholder : "");
    }
}
