package io.gokafka.cli.command.security;

import io.gokafka.cli.command.shared.Declaration;

@Declaration(
        arguments = "USER",
        summary = "create a user with a password",
        examples = "gokafka users create billing --password-file secrets/billing")
public final class UsersCreateCommand extends UsersPasswordCommand {
    public UsersCreateCommand() {
        super(true);
    }
}
