package io.gokafka.cli.args;

import java.util.List;
import java.util.stream.Stream;

/**
 * A flag of a command.
 *
 * @param names its spellings, the first of them the usual one
 * @param placeholder stands for its value in help; empty when it takes none
 * @param description for people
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

    /** With further spellings behind those that it has. */
    public Flag withNames(List<String> more) {
        List<String> all = Stream.concat(names.stream(), more.stream()).toList();
        return new Flag(all, placeholder, description, takesValue, isRepeatable, isCommon);
    }

    /** The usual spelling. */
    public String name() {
        return names.getFirst();
    }

    /** As help shows it: {@code --id NAME}. */
    public String usage() {
        return String.join(", ", names) + (takesValue ? " " + placeholder : "");
    }
}
