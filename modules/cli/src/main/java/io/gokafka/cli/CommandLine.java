package io.gokafka.cli;

import io.gokafka.cli.args.Binder;
import io.gokafka.cli.args.Plain;
import io.gokafka.cli.command.CommandSpec;
import io.gokafka.cli.command.Commands;
import io.gokafka.cli.command.Help;
import io.gokafka.cli.command.shared.Command;
import io.gokafka.cli.command.shared.CommonOptions;
import io.gokafka.cli.command.shared.Connector;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.MajorityHint;
import io.gokafka.cli.error.ErrorReport;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.cli.io.BrokenPipeException;
import io.gokafka.cli.io.StopSignal;
import io.gokafka.cli.io.Terminal;
import io.gokafka.common.text.TerminalText;
import java.util.List;
import java.util.function.Supplier;

/** Finds the command, binds its flags, runs it and reports any failure. Each instance runs one command line. */
final class CommandLine {
    private final Terminal terminal;
    private final MajorityHint connector;
    private final CommonOptions common = new CommonOptions();

    CommandLine(Terminal terminal, Connector connector) {
        this.terminal = terminal;
        this.connector = new MajorityHint(connector);
    }

    /** Runs a command line. The arguments come from a supplier so that rejecting them is reported like any other error. */
    ExitCode run(Supplier<List<String>> given) {
        try {
            List<String> words = given.get();
            ExitCode code = words.isEmpty() ? withoutWords() : dispatch(withoutAliases(words));
            terminal.out().flush();
            return code;
        } catch (BrokenPipeException e) {
            return ExitCode.OK; // the reader stopped early, as in "| head"
        } catch (Throwable e) {
            return failed(e);
        }
    }

    private ExitCode withoutWords() {
        terminal.err().print(Help.overview());
        return ExitCode.USAGE;
    }

    /** Accepts the conventional flags for help and version. */
    private static List<String> withoutAliases(List<String> words) {
        return switch (words.getFirst()) {
            case "--help", "-help", "-h" -> List.of("help");
            case "--version", "-version", "-V" -> List.of("version");
            default -> words;
        };
    }

    private ExitCode dispatch(List<String> typed) throws Exception {
        if (typed.size() == 2 && typed.get(1).matches("--?help|-h")) {
            return dispatch(List.of("help", typed.get(0))); // also works for a noun without its verb
        }
        List<String> words = Commands.translated(typed);
        CommandSpec spec = Commands.named(words);
        Command command = spec.create();
        int nameWords = spec.name().split(" ").length;
        Binder binder = new Binder(command, common);
        List<String> plain =
                binder.bind(spec.name(), words.subList(nameWords, words.size()), () -> spec.aliases(binder.flags()));
        if (common.help()) {
            terminal.out().text(Help.of(spec));
            return ExitCode.OK;
        }
        int verbatim = words.contains("--") ? words.size() - words.indexOf("--") - 1 : 0;
        return run(command, new Plain(spec.usage(), plain, verbatim));
    }

    private ExitCode run(Command command, Plain plain) throws Exception {
        StopSignal stop = new StopSignal();
        try {
            Terminal seen = common.debug() ? terminal.with("GOKAFKA_DEBUG", "1") : terminal;
            Invocation invocation = new Invocation(seen, plain, connector, stop);
            ExitCode code = command.run(invocation);
            terminal.out().flush();
            return code == ExitCode.OK && invocation.isIncomplete().get() && command.isForScripts()
                    ? ExitCode.FAILED
                    : code;
        } finally {
            stop.finished();
        }
    }

    private ExitCode failed(Throwable e) {
        flushQuietly();
        ErrorReport report = ErrorReport.of(e);
        terminal.err().println("gokafka: " + TerminalText.printable(report.message()));
        if (report.exitCode() == ExitCode.UNREACHABLE) {
            connector.after(report.message()).ifPresent(hint -> terminal.err().println("gokafka: " + hint));
        }
        if (common.debug() || terminal.variable("GOKAFKA_DEBUG").isPresent() || report.isDefect()) {
            e.printStackTrace(terminal.err());
        }
        terminal.err().flush();
        return report.exitCode();
    }

    /** Output that was produced before a failure is still useful. */
    private void flushQuietly() {
        try {
            terminal.out().flush();
        } catch (RuntimeException e) {
            // Report the original failure instead.
        }
    }
}
