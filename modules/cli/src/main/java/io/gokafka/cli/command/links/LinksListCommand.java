package io.gokafka.cli.command.links;

import io.gokafka.api.request.LinkSummary;
import io.gokafka.cli.command.shared.ClientCommand;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.OutageWarnings;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.cli.text.Table;
import io.gokafka.client.GokafkaClient;
import java.util.List;

@Declaration(summary = "list links with their lag and throughput", examples = "gokafka links list")
public final class LinksListCommand extends ClientCommand {
    @Override
    public ExitCode run(Invocation invocation) {
        invocation.plain().end();
        try (GokafkaClient client = connection.connect(invocation);
                var _ = new OutageWarnings(invocation, client)) {
            List<LinkSummary> links = client.links().list();
            Table table = Table.of("LINK", "SOURCE", "PROBLEMS", "STATE");
            links.forEach(link -> table.row(
                    link.name(), LinkViews.source(link), link.attention().size(), LinkViews.summary(link)));
            output.show(
                    invocation.out(),
                    () -> table,
                    () -> links.stream().map(LinkJson::of).toList());
        }
        return ExitCode.OK;
    }
}
