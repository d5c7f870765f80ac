package io.gokafka.cli.command.contexts;

import com.beust.jcommander.Parameter;
import com.beust.jcommander.ParametersDelegate;
import io.gokafka.api.HostPort;
import io.gokafka.cli.command.shared.ChosenCluster;
import io.gokafka.cli.command.shared.Command;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.OutputOptions;
import io.gokafka.cli.context.ContextText;
import io.gokafka.cli.context.Contexts;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.client.ClientConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Saves the addresses and the login of a cluster under a name. Connects to nothing. */
@Declaration(
        arguments = "NAME",
        summary = "save a cluster's addresses and login under a name",
        examples = "gokafka contexts add prod --bootstrap-server prod1:9092 --command-config prod.properties",
        details = """
                `--context NAME` then sends a command to [that cluster](docs/operations/daily-work.md#several-clusters).
                """)
public final class ContextsAddCommand implements Command {
    @Parameter(
            names = "--bootstrap-server",
            order = 1,
            placeholder = "HOST:PORT[,HOST:PORT]",
            description = "The cluster's brokers (default: bootstrap.servers of --command-config)")
    private @Nullable String bootstrap;

    @Parameter(
            names = "--command-config",
            order = 2,
            placeholder = "FILE",
            description = "A Kafka client's properties with TLS and the login; the context keeps a copy")
    private @Nullable Path properties;

    @Parameter(names = "--replace", order = 3, description = "Replace a context that has this name")
    private boolean replaces;

    @ParametersDelegate
    private final OutputOptions output = new OutputOptions();

    @Override
    public ExitCode run(Invocation invocation) throws IOException {
        String name = invocation.plain().last("NAME");
        Contexts contexts = Contexts.required(invocation.terminal());
        if (contexts.exists(name) && !replaces) {
            throw CliException.usage("context '" + name + "' exists; choose another name, or add --replace");
        }
        List<HostPort> addresses = bootstrap != null
                ? ChosenCluster.addresses("--bootstrap-server", bootstrap)
                : Optional.ofNullable(properties)
                        .map(ClientConfig::bootstrapServersOf)
                        .orElse(List.of());
        if (addresses.isEmpty()) {
            throw CliException.usage("the context has no address; give --bootstrap-server HOST:PORT");
        }
        contexts.save(name, ContextText.of(addresses, Optional.ofNullable(properties)));
        output.showLine(
                invocation.out(),
                "saved context " + name + " in " + contexts.file(name) + "; try 'gokafka status --context " + name
                        + "'",
                json -> json.object().field("saved", name).endObject());
        return ExitCode.OK;
    }
}
