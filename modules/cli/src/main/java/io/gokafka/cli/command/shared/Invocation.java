package io.gokafka.cli.command.shared;

import io.gokafka.cli.args.Plain;
import io.gokafka.cli.io.Output;
import io.gokafka.cli.io.StopSignal;
import io.gokafka.cli.io.Terminal;
import io.gokafka.common.text.TerminalText;
import java.io.PrintStream;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * What a command runs with.
 *
 * @param terminal the standard streams and the environment
 * @param plain the positional arguments
 * @param connector opens clients
 * @param stop signals Ctrl-C and SIGTERM
 * @param isIncomplete set by {@link #warnIncomplete}
 */
public record Invocation(
        Terminal terminal, Plain plain, Connector connector, StopSignal stop, AtomicBoolean isIncomplete) {
    public Invocation(Terminal terminal, Plain plain, Connector connector, StopSignal stop) {
        this(terminal, plain, connector, stop, new AtomicBoolean());
    }

    /**
     * Warns that the output is incomplete or stale. Scripts do not read warnings, so a command whose output {@link Command#isForScripts is
     * for scripts} also exits with 1.
     */
    public void warnIncomplete(String text) {
        isIncomplete.set(true);
        out().flush();
        err().println("warning: " + TerminalText.printable(text));
    }

    /** Standard output. */
    public Output out() {
        return terminal.out();
    }

    /** Standard error, for warnings and progress. */
    public PrintStream err() {
        return terminal.err();
    }
}
