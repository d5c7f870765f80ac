package io.gokafka.cli.command.security;

import com.beust.jcommander.Parameter;
import io.gokafka.api.security.Acl;
import io.gokafka.api.security.AclFilter;
import io.gokafka.api.security.Principals;
import io.gokafka.api.security.ResourceType;
import io.gokafka.cli.command.shared.ClientCommand;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.OutageWarnings;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.cli.text.Table;
import io.gokafka.client.GokafkaClient;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

@Declaration(
        arguments = "[USER]",
        summary = "list ACLs",
        examples = {"gokafka acls list billing", "gokafka acls list --topic orders"})
public final class AclsListCommand extends ClientCommand {
    @Parameter(
            names = "--topic",
            order = 1,
            placeholder = "NAME",
            description = "List only ACLs that apply to this topic, including prefix and '*' matches")
    private @Nullable String topic;

    @Parameter(
            names = "--group",
            order = 2,
            placeholder = "NAME",
            description = "List only ACLs that apply to this group")
    private @Nullable String group;

    @Override
    public ExitCode run(Invocation invocation) {
        AclFilter filter = invocation.plain().left() == 0 ? AclFilter.ALL : AclViews.of(AclViews.principal(invocation));
        try (GokafkaClient client = connection.connect(invocation);
                var _ = new OutageWarnings(invocation, client)) {
            List<Acl> rules = client.access().rules(filter).stream()
                    .filter(this::isWanted)
                    .sorted(Comparator.comparing(Acl::principal)
                            .thenComparing(Acl::type)
                            .thenComparing(Acl::name))
                    .toList();
            output.show(invocation.out(), () -> table(rules), () -> AclViews.json(rules));
        }
        return ExitCode.OK;
    }

    private boolean isWanted(Acl acl) {
        return (topic == null && group == null)
                || (topic != null && acl.type() == ResourceType.TOPIC && acl.covers(topic))
                || (group != null && acl.type() == ResourceType.GROUP && acl.covers(group));
    }

    private static Table table(List<Acl> rules) {
        Table table = Table.of("USER", "PERMISSION", "OPERATION", "RESOURCE", "NAME", "HOST");
        rules.forEach(acl -> table.row(
                Principals.shortForm(acl.principal()),
                acl.allows() ? "allow" : "deny",
                acl.operation().text(),
                acl.type().text(),
                acl.pattern(),
                acl.host()));
        return table;
    }
}
