package io.gokafka.cli.command.security;

import com.beust.jcommander.ParametersDelegate;
import io.gokafka.cli.command.shared.Command;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.error.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

@Declaration(
        arguments = "USER",
        summary = "make a certificate that a user logs in with",
        examples = "gokafka secure certificate billing --days 90",
        details = "The command also writes the properties for the user's clients.")
public final class SecureCertificateCommand implements Command {
    @ParametersDelegate
    private final SecureOptions options = new SecureOptions();

    @Override
    public ExitCode run(Invocation invocation) throws IOException, InterruptedException {
        String user = invocation.plain().last("USER");
        if (!user.matches("[A-Za-z0-9][\\w.@-]{0,63}")) {
            throw CliException.usage(
                    "'" + user
                            + "' cannot stand in a certificate: allowed are 1 to 64 of A-Z a-z 0-9 . _ @ -, beginning with a letter or digit");
        }
        List<Path> files = options.folder().certify(user, options.days());
        invocation
                .out()
                .line("made " + files.getFirst() + " and " + files.getLast()
                        + "; give the user rights by 'gokafka acls allow " + user + "'");
        options.warnOfAuthority(invocation);
        return ExitCode.OK;
    }
}
