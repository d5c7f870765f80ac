package io.gokafka.cli.command.links;

import com.beust.jcommander.Parameter;
import com.beust.jcommander.ParametersDelegate;
import io.gokafka.api.request.AlterLink;
import io.gokafka.api.request.LinkScope;
import io.gokafka.api.request.SourceContact;
import io.gokafka.broker.text.TwoReplicas;
import io.gokafka.cli.command.shared.Command;
import io.gokafka.cli.command.shared.ConnectionOptions;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.OutputOptions;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.client.GokafkaClient;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

@Declaration(
        arguments = "NAME",
        summary = "change a link's rate, topics, addresses or credentials",
        examples = "gokafka links alter old --rate unlimited",
        details = """
                Changes only the settings you specify. `--source-config` requires `--from`, and `--registry-config`
                requires `--registry`.
                """)
public final class LinksAlterCommand implements Command {
    @Parameter(
            names = "--rate",
            order = 9,
            placeholder = "RATE",
            description = "Maximum bytes per second, such as 100MiB, or unlimited")
    private @Nullable String rate;

    @Parameter(names = "--no-acls", order = 15, description = "Stop copying ACLs, but keep those already copied")
    private boolean noAcls;

    @Parameter(names = "--no-quotas", order = 16, description = "Stop copying quotas, but keep those already copied")
    private boolean noQuotas;

    @Parameter(names = "--no-overwrite", order = 17, description = "Stop overwriting local ACLs, quotas and settings")
    private boolean noOverwrite;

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
        LinkScope named = link.scope(LinkScope.ofTopics("*"));
        rejectBoth("acls", named.copiesAcls(), noAcls);
        rejectBoth("quotas", named.copiesQuotas(), noQuotas);
        rejectBoth("overwrite", named.overwrites(), noOverwrite);
        boolean changesScope = link.changesScope() || noAcls || noQuotas || noOverwrite;
        if (source.isEmpty() && limit.isEmpty() && !changesScope) {
            throw CliException.usage("nothing to change; specify a flag such as --rate, --topics or --from");
        }
        try (GokafkaClient client = connection.connect(invocation, LinkOptions.TIMEOUT)) {
            source.ifPresent(contact -> SourceSecrets.check(contact, connection, client));
            Optional<LinkScope> scope = changesScope
                    ? Optional.of(
                            link.scope(switchedOff(client.links().describe(name).scope())))
                    : Optional.empty();
            client.links().alter(new AlterLink(name, source, scope, limit));
            if (scope.filter(now -> now.replicationFactor() == 2).isPresent()) {
                invocation
                        .err()
                        .println("warning: new mirror topics will have two replicas. " + TwoReplicas.RISK
                                + " With three or more brokers, run 'gokafka links alter " + name
                                + " --replication-factor 3'.");
            }
        }
        return LinkViews.changed(output, invocation, "altered", name);
    }

    private static void rejectBoth(String flag, boolean on, boolean off) {
        if (on && off) {
            throw CliException.usage("--" + flag + " and --no-" + flag + " are mutually exclusive");
        }
    }

    private LinkScope switchedOff(LinkScope scope) {
        return new LinkScope(
                scope.topics(),
                scope.excludedTopics(),
                scope.groups(),
                scope.copiesAcls() && !noAcls,
                scope.copiesQuotas() && !noQuotas,
                scope.replicationFactor(),
                scope.skipsSchemas(),
                scope.overwrites() && !noOverwrite);
    }
}
