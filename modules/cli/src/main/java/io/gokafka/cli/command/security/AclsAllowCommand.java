package io.gokafka.cli.command.security;

import io.gokafka.cli.command.shared.Declaration;

@Declaration(
        arguments = "USER",
        summary = "add ACLs that allow operations to a user",
        examples = "gokafka acls allow billing --topic 'orders*' --read --group 'billing*'",
        details = """
                The command adds an ACL for each resource and each operation that applies to the resource. The user `*`
                is every user. The flags of named resources may be repeated. `Group:NAME` in place of a user is
                [a group of the identity provider](docs/operations/logins.md#give-acls-to-a-group).
                """)
public final class AclsAllowCommand extends AclsAddCommand {
    public AclsAllowCommand() {
        super(true);
    }
}
