package io.gokafka.cli.command.security;

import io.gokafka.api.request.DescribeUsers;
import io.gokafka.api.security.ScramMechanism;
import io.gokafka.cli.command.shared.ClientCommand;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.OutageWarnings;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.cli.text.Table;
import io.gokafka.client.GokafkaClient;
import java.util.List;

@Declaration(summary = "list users that have a password", examples = "gokafka users list")
public final class UsersListCommand extends ClientCommand {
    @Override
    public ExitCode run(Invocation invocation) {
        invocation.plain().end();
        try (GokafkaClient client = connection.connect(invocation);
                var _ = new OutageWarnings(invocation, client)) {
            List<DescribeUsers.User> users = client.access().users();
            output.show(invocation.out(), () -> table(users), () -> json(users));
        }
        return ExitCode.OK;
    }

    private static Table table(List<DescribeUsers.User> users) {
        Table table = Table.of("USER", "SUPER USER", "MECHANISMS");
        users.forEach(
                user -> table.row(user.name(), user.isSuper() ? "yes" : "no", String.join(",", mechanisms(user))));
        return table;
    }

    private record UserJson(String user, boolean superUser, List<String> mechanisms) {}

    private static List<UserJson> json(List<DescribeUsers.User> users) {
        return users.stream()
                .map(user -> new UserJson(user.name(), user.isSuper(), mechanisms(user)))
                .toList();
    }

    private static List<String> mechanisms(DescribeUsers.User user) {
        return user.iterations().keySet().stream()
                .map(ScramMechanism::saslName)
                .sorted()
                .toList();
    }
}
