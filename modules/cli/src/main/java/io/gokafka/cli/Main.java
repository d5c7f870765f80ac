package io.gokafka.cli;

import io.gokafka.cli.command.shared.Connector;
import io.gokafka.cli.command.shared.PluginConnector;
import io.gokafka.cli.io.Arguments;
import io.gokafka.cli.io.Output;
import io.gokafka.cli.io.Terminal;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.function.Supplier;

/** The entry point of the {@code gokafka} command. */
public final class Main {
    private Main() {}

    /** Runs a command, and exits with its code. */
    public static void main(String[] args) {
        Terminal terminal = terminal(System.in, Output.ofProcess(), System.err);
        System.exit(run(() -> Arguments.checked(args), terminal, new PluginConnector(terminal)));
    }

    /**
     * Runs a command.
     *
     * @return the exit code
     */
    public static int run(String[] args, InputStream in, OutputStream out, PrintStream err) {
        Terminal terminal = terminal(in, new Output(out), err);
        return run(() -> List.of(args), terminal, new PluginConnector(terminal));
    }

    /** Runs a command with the caller's terminal and connector. */
    static int run(Supplier<List<String>> words, Terminal terminal, Connector connector) {
        return new CommandLine(terminal, connector).run(words).code();
    }

    private static Terminal terminal(InputStream in, Output out, PrintStream err) {
        Terminal.Source source = in.equals(System.in) ? Terminal.Source.ofProcess() : Terminal.Source.DATA;
        return new Terminal(
                in,
                source,
                out,
                err,
                System.getenv(),
                source == Terminal.Source.KEYBOARD && Terminal.outputIsTerminal() && Terminal.errorIsTerminal());
    }
}
