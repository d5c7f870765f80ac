package io.gokafka.cli.command.contexts;

import com.beust.jcommander.Parameter;
import com.beust.jcommander.ParametersDelegate;
import io.gokafka.api.HostPort;
import io.gokafka.cli.command.shared.Command;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.OutputOptions;
import io.gokafka.cli.command.shared.SelectedCluster;
import io.gokafka.cli.context.ContextText;
import io.gokafka.cli.context.Contexts;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.client.ClientConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Saves a cluster's addresses and credentials under a name, without connecting. */
@Declaration(
        arguments = "NAME",
        summary = "save a cluster's addresses and credentials as a named context",
        examples = "gokafka contexts add prod --bootstrap-server prod1:9092 --command-config prod.properties",
        details = """
                You can then run any command against [that cluster](docs/operations/daily-work.md#several-clusters)
                with `--context NAME`.
                """)
public final class ContextsAddCommand implements Command {
    @Parameter(
            names = "--bootstrap-server",
            order = 1,
            placeholder = "HOST:PORT[,HOST:PORT]",
            description = "Broker addresses (default: bootstrap.servers from --command-config)")
    private @Nullable String bootstrap;

    @Parameter(
            names = "--command-config",
            order = 2,
            placeholder = "FILE",
            description = "Kafka client properties file with TLS settings and credentials; copied into the context")
    private @Nullable Path properties;

    @Parameter(names = "--replace", order = 3, description = "Overwrite an existing context with this name")
    private boolean replaces;

    @ParametersDelegate
    private final OutputOptions output = new OutputOptions();

    @Override
    public ExitCode run(Invocation invocation) throws IOException {
        String name = invocation.plain().last("NAME");
        Contexts contexts = Contexts.required(invocation.terminal());
        if (contexts.exists(name) && !replaces) {
            throw CliException.usage("context '" + name + "' already exists; choose another name or add --replace");
        }
        List<HostPort> addresses = bootstrap != null
                ? SelectedCluster.addresses("--bootstrap-server", bootstrap)
                : Optional.ofNullable(properties)
                        .map(ClientConfig::bootstrapServersOf)
                        .orElse(List.of());
        if (addresses.isEmpty()) {
            throw CliException.usage("a context requires a broker address; specify --bootstrap-server HOST:PORT");
        }
        contexts.save(name, ContextText.of(addresses, Optional.ofNullable(properties)));
        output.showLine(
                invocation.out(),
                "saved context " + name + " in " + contexts.file(name) + "; try 'gokafka status --context " + name
                        + "'",
                () -> Map.of("saved", name));
        return ExitCode.OK;
    }
}
