package io.gokafka.cli.command.links;

import com.beust.jcommander.Parameter;
import com.beust.jcommander.ParametersDelegate;
import io.gokafka.api.request.CheckLink;
import io.gokafka.api.request.LinkScope;
import io.gokafka.api.request.SourceContact;
import io.gokafka.cli.command.shared.Command;
import io.gokafka.cli.command.shared.ConnectionOptions;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.OutputOptions;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.client.GokafkaClient;
import java.util.Optional;

@Declaration(
        arguments = "NAME",
        summary = "mirror another cluster's topics, preserving offsets",
        examples = "gokafka links create old --from kafka1:9092 --topics 'orders*,users' --rate 100MiB",
        details = """
                Mirror topics are read-only. To preview what the link would copy, run [`links check`](#links-check),
                which takes the same flags except `--rate`.
                """)
public final class LinksCreateCommand implements Command {
    @Parameter(
            names = "--rate",
            order = 9,
            placeholder = "RATE",
            description = "Maximum bytes per second, such as 100MiB (default: unlimited)")
    private String rate = "unlimited";

    @ParametersDelegate
    private final LinkOptions link = new LinkOptions();

    @ParametersDelegate
    private final ConnectionOptions connection = new ConnectionOptions();

    @ParametersDelegate
    private final OutputOptions output = new OutputOptions();

    @Override
    public ExitCode run(Invocation invocation) {
        String name = LinkOptions.name(invocation);
        SourceContact source = link.requiredSource();
        long limit = LinkOptions.rate(rate);
        try (GokafkaClient client = connection.connect(invocation, LinkOptions.TIMEOUT)) {
            SourceSecrets.check(source, connection, client);
            Optional<CheckLink.Result> plan =
                    client.links().create(name, source, link.scope(LinkScope.ofTopics("*")), limit);
            output.showLine(
                    invocation.out(),
                    plan.map(each -> LinkViews.plan(each) + "\n\n").orElse("") + "created link " + name
                            + "; see 'gokafka links status " + name + " --watch'",
                    () -> new CreatedJson(name, plan.map(PlanJson::of)));
        }
        return ExitCode.OK;
    }

    private record CreatedJson(String created, Optional<PlanJson> plan) {}
}
