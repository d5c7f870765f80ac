package io.gokafka.cli.command.links;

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

@Declaration(
        summary = "preview what a link would and would not copy from another cluster",
        examples = "gokafka links check --from kafka1:9092 --topics 'orders*,users'",
        details = """
                Requires `--from`, and changes nothing. Exits with 1 if something would block the link. Also lists any
                differences from the source's brokers that could break an application.

                `--source-config` holds the source's [TLS and SASL
                settings](docs/reference/links.md#the---source-config-file). A gokafka source does not need
                `--registry` or `--registry-config`. With `--overwrite`, the source's ACLs, quotas and settings
                [replace local ones](docs/reference/links.md#changes-on-both-sides).
                """)
public final class LinksCheckCommand implements Command {
    @ParametersDelegate
    private final LinkOptions link = new LinkOptions();

    @ParametersDelegate
    private final ConnectionOptions connection = new ConnectionOptions();

    @ParametersDelegate
    private final OutputOptions output = new OutputOptions();

    @Override
    public ExitCode run(Invocation invocation) {
        invocation.plain().end();
        SourceContact source = link.requiredSource();
        try (GokafkaClient client = connection.connect(invocation, LinkOptions.TIMEOUT)) {
            SourceSecrets.check(source, connection, client);
            CheckLink.Result plan = client.links().check(source, link.scope(LinkScope.ofTopics("*")));
            output.showLine(invocation.out(), LinkViews.plan(plan), () -> PlanJson.of(plan));
            return plan.obstacles().isEmpty() ? ExitCode.OK : ExitCode.FAILED;
        }
    }
}
