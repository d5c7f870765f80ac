package io.gokafka.cli.io;

import java.io.InputStream;
import java.io.PrintStream;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A command's standard streams and environment. Tests supply their own.
 *
 * @param in standard input
 * @param source where standard input comes from
 * @param out standard output
 * @param err standard error
 * @param environment the environment variables
 * @param isAttended whether all three streams are a terminal, so that a person can answer a prompt
 */
public record Terminal(
        InputStream in,
        Source source,
        Output out,
        PrintStream err,
        Map<String, String> environment,
        boolean isAttended) {
    /** An unattended terminal, as in a script. */
    public Terminal(InputStream in, Source source, Output out, PrintStream err, Map<String, String> environment) {
        this(in, source, out, err, environment, false);
    }

    /** Where standard input comes from. */
    public enum Source {
        /** A terminal, where someone may be waiting. */
        KEYBOARD,
        /** {@code /dev/null}, as in containers and services. */
        NOTHING,
        /** A file or a pipe. */
        DATA;

        /** The source of this process's standard input. */
        public static Source ofProcess() {
            if (StandardStreams.isTerminal(0)) {
                return KEYBOARD;
            }
            return StandardStreams.hasNoInput() ? NOTHING : DATA;
        }
    }

    /** An environment variable, unless it is unset or empty. */
    public Optional<String> variable(String name) {
        return Optional.ofNullable(environment.get(name)).filter(value -> !value.isEmpty());
    }

    /** Returns a copy with a variable set. */
    public Terminal with(String name, String value) {
        Map<String, String> changed = new HashMap<>(environment);
        changed.put(name, value);
        return new Terminal(in, source, out, err, changed, isAttended);
    }

    /** Whether standard output is a terminal. */
    public static boolean outputIsTerminal() {
        return StandardStreams.isTerminal(1);
    }

    /** Whether standard error is a terminal, on which a line can be overwritten. */
    public static boolean errorIsTerminal() {
        return StandardStreams.isTerminal(2);
    }
}
