package io.gokafka.cli.command.security;

import io.gokafka.api.security.Acl;
import io.gokafka.cli.command.shared.ClientCommand;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.client.GokafkaClient;

@Declaration(
        arguments = "USER",
        summary = "delete a user, which ends its sessions",
        examples = "gokafka users delete billing",
        details = """
                The command ends the user's sessions, and removes the permissions of [its
                certificates](docs/operations/certificates.md#revoke-a-certificate). The user's ACLs stay. A user without a
                password can be deleted if an ACL names that user.
                """)
public final class UsersDeleteCommand extends ClientCommand {
    @Override
    public ExitCode run(Invocation invocation) {
        String user = AclViews.user(invocation);
        try (GokafkaClient client = connection.connect(invocation)) {
            int rules = client.access().rules(AclViews.of(Acl.USER + user)).size();
            boolean hasPassword = client.access().users().stream()
                    .anyMatch(each -> each.name().equals(user));
            client.access().deleteUser(user);
            if (!hasPassword) {
                invocation
                        .err()
                        .println("warning: " + user
                                + " had no password, so only its certificates lose their permissions."
                                + " OAuth tokens and super-users keep theirs; see 'gokafka acls deny'.");
            }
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
