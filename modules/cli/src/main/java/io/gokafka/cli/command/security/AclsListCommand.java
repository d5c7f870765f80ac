package io.gokafka.cli.command.security;

import com.beust.jcommander.ParametersDelegate;
import io.gokafka.api.security.Acl;
import io.gokafka.api.security.AclFilter;
import io.gokafka.cli.command.shared.Command;
import io.gokafka.cli.command.shared.ConnectionOptions;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.OutputOptions;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.cli.text.Table;
import io.gokafka.client.GokafkaClient;
import java.util.Comparator;
import java.util.List;

/** {@code acls list}. */
public final class AclsListCommand implements Command {
    @ParametersDelegate
    private final ConnectionOptions connection = new ConnectionOptions();

    @ParametersDelegate
    private final OutputOptions output = new OutputOptions();

    @Override
    public ExitCode run(Invocation invocation) {
        AclFilter filter = invocation.plain().left() == 0 ? AclFilter.ALL : AclViews.ofUser(AclViews.user(invocation));
        try (GokafkaClient client = connection.connect(invocation)) {
            List<Acl> rules = client.access().rules(filter).stream()
                    .sorted(Comparator.comparing(Acl::principal)
                            .thenComparing(Acl::type)
                            .thenComparing(Acl::name))
                    .toList();
            output.show(invocation.out(), () -> table(rules), json -> AclViews.json(json, rules));
        }
        return ExitCode.OK;
    }

    private static Table table(List<Acl> rules) {
        Table table = Table.of("USER", "RULE", "OPERATION", "RESOURCE", "NAME", "HOST");
        rules.forEach(acl -> table.row(
                acl.principal().substring(Acl.USER.length()),
                acl.allows() ? "allow" : "deny",
                acl.operation().text(),
                acl.type().text(),
                acl.pattern(),
                acl.host()));
        return table;
    }
}
