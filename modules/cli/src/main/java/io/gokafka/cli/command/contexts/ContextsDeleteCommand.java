package io.gokafka.cli.command.contexts;

import com.beust.jcommander.ParametersDelegate;
import io.gokafka.cli.command.shared.Command;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.OutputOptions;
import io.gokafka.cli.context.Contexts;
import io.gokafka.cli.error.ExitCode;
import java.io.IOException;
import java.util.Map;

@Declaration(
        arguments = "NAME",
        summary = "delete a saved context and its credentials",
        examples = "gokafka contexts delete staging")
public final class ContextsDeleteCommand implements Command {
    @ParametersDelegate
    private final OutputOptions output = new OutputOptions();

    @Override
    public ExitCode run(Invocation invocation) throws IOException {
        String name = invocation.plain().last("NAME");
        Contexts.required(invocation.terminal()).delete(name);
        output.showLine(invocation.out(), "deleted context " + name, () -> Map.of("deleted", name));
        return ExitCode.OK;
    }
}
