package io.gokafka.cli.args;

import io.gokafka.cli.error.CliException;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A command's positional arguments, consumed from left to right. Not thread-safe. */
public final class Plain {
    private final String usage;
    private final List<String> all;
    private final Deque<String> rest;
    private final int verbatim;

    /**
     * Wraps the arguments.
     *
     * @param usage the command's usage line, for error messages
     */
    public Plain(String usage, Collection<String> arguments) {
        this(usage, arguments, 0);
    }

    /** Wraps the arguments, of which the last {@code verbatim} came after {@code --}. */
    public Plain(String usage, Collection<String> arguments, int verbatim) {
        this.verbatim = verbatim;
        this.usage = usage;
        all = List.copyOf(arguments);
        rest = new ArrayDeque<>(arguments);
    }

    /** The number of remaining arguments. */
    public int left() {
        return rest.size();
    }

    /** The next argument, without consuming it. */
    public Optional<String> peek() {
        return Optional.ofNullable(rest.peekFirst());
    }

    /** Consumes the next argument, if there is one. */
    public @Nullable String next() {
        return rest.pollFirst();
    }

    /** Consumes the next argument, which is required. */
    public String required(String name) {
        String argument = rest.pollFirst();
        if (argument == null) {
            throw CliException.usage(name + " is missing; usage: " + usage);
        }
        return argument;
    }

    /** Consumes the next argument, which is required and must be the last. */
    public String last(String name) {
        String argument = required(name);
        end();
        return argument;
    }

    /** Consumes the remaining arguments as another program's command line. They must follow {@code --}, or its flags would be taken for ours. */
    public List<String> commandLine() {
        if (rest.isEmpty() || rest.size() > verbatim) {
            throw CliException.usage(
                    (rest.isEmpty() ? "COMMAND is missing" : "put -- before the command") + "; usage: " + usage);
        }
        List<String> words = List.copyOf(rest);
        rest.clear();
        return words;
    }

    /** Fails if any arguments remain. */
    public void end() {
        String extra = rest.peekFirst();
        if (extra != null) {
            String address = all.stream()
                    .filter(argument -> argument.matches("[^:]+:[0-9]+"))
                    .findFirst()
                    .map(argument -> "; to specify a broker, use --bootstrap-server " + argument)
                    .orElse("");
            throw CliException.usage("unexpected argument '" + extra + "'; usage: " + usage + address);
        }
    }
}
