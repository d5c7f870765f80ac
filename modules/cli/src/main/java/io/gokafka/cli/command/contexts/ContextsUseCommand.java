package io.gokafka.cli.command.contexts;

import com.beust.jcommander.Parameter;
import com.beust.jcommander.ParametersDelegate;
import io.gokafka.cli.command.shared.Command;
import io.gokafka.cli.command.shared.ConnectionOptions;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.OutputOptions;
import io.gokafka.cli.context.Contexts;
import io.gokafka.cli.error.ExitCode;
import java.io.IOException;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

@Declaration(
        arguments = "[NAME]",
        summary = "set the context that commands use by default",
        examples = {"gokafka contexts use prod", "gokafka contexts use --none"},
        details = "After `--none`, commands default to `127.0.0.1:9092` again.")
public final class ContextsUseCommand implements Command {
    @Parameter(names = "--none", order = 1, description = "Clear the current context (instead of NAME)")
    private boolean none;

    @ParametersDelegate
    private final OutputOptions output = new OutputOptions();

    @Override
    public ExitCode run(Invocation invocation) throws IOException {
        Optional<String> name =
                none ? Optional.empty() : Optional.of(invocation.plain().required("NAME"));
        invocation.plain().end();
        Contexts.required(invocation.terminal()).use(name);
        Stream.of(Contexts.VARIABLE, ConnectionOptions.VARIABLE, ConnectionOptions.CONFIG_VARIABLE)
                .filter(variable -> invocation.terminal().variable(variable).isPresent())
                .forEach(variable ->
                        invocation.err().println("warning: " + variable + " overrides the current context; unset it"));
        output.showLine(
                invocation.out(),
                name.map(chosen -> "using context " + chosen).orElse("cleared the current context"),
                () -> new SelectionJson(name.orElse(null)));
        return ExitCode.OK;
    }

    private record SelectionJson(@Nullable String inUse) {}
}
