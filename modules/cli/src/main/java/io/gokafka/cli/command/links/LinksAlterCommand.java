package io.gokafka.cli.command.links;

import com.beust.jcommander.Parameter;
import com.beust.jcommander.ParametersDelegate;
import io.gokafka.api.request.AlterLink;
import io.gokafka.api.request.LinkScope;
import io.gokafka.api.request.SourceContact;
import io.gokafka.broker.text.TwoReplicas;
import io.gokafka.cli.command.shared.Command;
import io.gokafka.cli.command.shared.ConnectionOptions;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.OutputOptions;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.client.GokafkaClient;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Changes a link; what no flag names stays. */
public final class LinksAlterCommand implements Command {
    @Parameter(
            names = "--rate",
            order = 9,
            placeholder = "RATE",
            description = "Bytes a second, as 100MiB, or unlimited")
    private @Nullable String rate;

    @ParametersDelegate
    private final LinkOptions link = new LinkOptions();

    @ParametersDelegate
    private final ConnectionOptions connection = new ConnectionOptions();

    @ParametersDelegate
    private final OutputOptions output = new OutputOptions();

    @Override
    public ExitCode run(Invocation invocation) {
        String name = LinkOptions.name(invocation);
        Optional<SourceContact> source = link.source();
        OptionalLong limit = rate == null ? OptionalLong.empty() : OptionalLong.of(LinkOptions.rate(rate));
        if (source.isEmpty() && limit.isEmpty() && !link.changesScope()) {
            throw CliException.usage("name a change, such as --rate, --topics or --from");
        }
        try (GokafkaClient client = connection.connect(invocation, LinkOptions.TIMEOUT)) {
            Optional<LinkScope> scope = link.changesScope()
                    ? Optional.of(link.scope(client.links().describe(name).scope()))
                    : Optional.empty();
            client.links().alter(new AlterLink(name, source, scope, limit));
            if (scope.filter(now -> now.replicationFactor() == 2).isPresent()) {
                invocation
                        .err()
                        .println("warning: new copies get two replicas. " + TwoReplicas.RISK
                                + " With three brokers or more, run 'gokafka links alter " + name
                                + " --replication-factor 3'.");
            }
        }
        return LinkViews.changed(output, invocation, "altered", name);
    }
}
