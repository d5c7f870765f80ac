package io.gokafka.cli.command.contexts;

import com.beust.jcommander.ParametersDelegate;
import io.gokafka.api.HostPort;
import io.gokafka.cli.command.shared.Command;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.OutputOptions;
import io.gokafka.cli.context.Contexts;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.cli.text.Table;
import io.gokafka.client.ClientConfig;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

@Declaration(
        summary = "list saved contexts",
        examples = "gokafka contexts list",
        details = "Shows each context's addresses and marks the current one.")
public final class ContextsListCommand implements Command {
    @ParametersDelegate
    private final OutputOptions output = new OutputOptions();

    @Override
    public ExitCode run(Invocation invocation) {
        invocation.plain().end();
        Contexts contexts = Contexts.required(invocation.terminal());
        String selected = Contexts.selected(invocation.terminal()).orElse("");
        Map<String, List<String>> all = new TreeMap<>();
        contexts.names()
                .forEach(name -> all.put(
                        name,
                        ClientConfig.bootstrapServersOf(contexts.file(name)).stream()
                                .map(HostPort::toString)
                                .toList()));
        Table table = Table.of("CONTEXT", "CURRENT", "BROKERS");
        all.forEach((name, brokers) -> table.row(name, name.equals(selected) ? "yes" : "", String.join(",", brokers)));
        output.show(
                invocation.out(),
                () -> table,
                () -> all.entrySet().stream()
                        .map(each -> new ContextJson(
                                each.getKey(),
                                each.getKey().equals(selected),
                                each.getValue(),
                                contexts.file(each.getKey())))
                        .toList());
        return ExitCode.OK;
    }

    private record ContextJson(String name, boolean inUse, List<String> brokers, Path file) {}
}
