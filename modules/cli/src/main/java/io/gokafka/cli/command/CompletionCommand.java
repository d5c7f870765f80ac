package io.gokafka.cli.command;

import io.gokafka.cli.command.shared.Command;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.completion.Entry;
import io.gokafka.cli.completion.Shell;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.error.ExitCode;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** Prints a script that makes a shell complete command lines. */
final class CompletionCommand implements Command {
    @Override
    public ExitCode run(Invocation invocation) {
        String name = invocation.plain().required("the shell");
        invocation.plain().end();
        Shell shell = Arrays.stream(Shell.values())
                .filter(known -> known.name().toLowerCase(Locale.ROOT).equals(name))
                .findFirst()
                .orElseThrow(
                        () -> CliException.usage("'" + name + "' is no shell that is known; write bash, zsh or fish"));
        List<Entry> commands = Commands.ALL.stream()
                .map(spec -> Entry.of(spec.name(), spec.arguments(), spec.summary(), Help.flags(spec)))
                .toList();
        invocation.out().text(shell.script(commands));
        return ExitCode.OK;
    }
}
