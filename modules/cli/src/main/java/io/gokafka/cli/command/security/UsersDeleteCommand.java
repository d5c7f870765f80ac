package io.gokafka.cli.command.security;

import com.beust.jcommander.ParametersDelegate;
import io.gokafka.cli.command.shared.Command;
import io.gokafka.cli.command.shared.ConnectionOptions;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.OutputOptions;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.client.GokafkaClient;

/** {@code users delete}. */
public final class UsersDeleteCommand implements Command {
    @ParametersDelegate
    private final ConnectionOptions connection = new ConnectionOptions();

    @ParametersDelegate
    private final OutputOptions output = new OutputOptions();

    @Override
    public ExitCode run(Invocation invocation) {
        String user = AclViews.user(invocation);
        try (GokafkaClient client = connection.connect(invocation)) {
            int rules = client.access().rules(AclViews.ofUser(user)).size();
            client.access().deleteUser(user);
            output.showLine(
                    invocation.out(),
                    "deleted user " + user
                            + (rules == 0
                                    ? ""
                                    : "; its rules stay until 'gokafka acls remove " + user + " --everything'"),
                    json -> json.object()
                            .field("user", user)
                            .field("rules", rules)
                            .endObject());
        }
        return ExitCode.OK;
    }
}
