package io.gokafka.cli.command.security;

import com.beust.jcommander.Parameter;
import com.beust.jcommander.ParametersDelegate;
import io.gokafka.cli.command.shared.Command;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.cli.io.Output;
import io.gokafka.cli.secure.HostNames;
import io.gokafka.cli.secure.SecureDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

@Declaration(
        summary = "generate a CA, certificates, an admin user and matching configuration files",
        examples = "gokafka secure init --hosts node1.example.org,node2.example.org,node3.example.org",
        details = """
                Creates a CA, the broker certificate, the `admin` user, and configuration files for brokers and clients.
                """)
public final class SecureInitCommand implements Command {
    @Parameter(
            names = "--hosts",
            order = 1,
            placeholder = "HOST[,HOST]",
            description = "Host names or IP addresses of the brokers; localhost is always included")
    private String hosts = "localhost";

    @ParametersDelegate
    private final SecureOptions options = new SecureOptions();

    @Override
    public ExitCode run(Invocation invocation) throws IOException, InterruptedException {
        invocation.plain().end();
        List<String> all = HostNames.parse(hosts);
        Path folder = options.folder().path();
        options.folder().init(all, options.days());
        Output out = invocation.out();
        out.text("""
                Created in %s:

                  broker.properties              broker security settings; uses broker.pem, ca.pem and users
                  client.properties, kcat.conf   admin credentials, for Java clients and gokafka, and for librdkafka
                  admin.password                 the admin user's password
                  ca.pem                         the CA certificate that clients trust
                  ca.key                         signs new certificates; keep it away from brokers and clients

                """.formatted(folder));
        printStartCommands(out, folder, HostNames.machines(all));
        out.line("\nThen:\n\n  gokafka users create billing --password-file - --command-config "
                + folder.resolve("client.properties"));
        out.line("\nTo secure a running cluster one broker at a time, see docs/operations/security.md.");
        return ExitCode.OK;
    }

    private static void printStartCommands(Output out, Path folder, List<String> machines) {
        if (machines.isEmpty()) {
            out.line("Start a secured cluster:\n\n  gokafka cluster --config " + folder.resolve("broker.properties"));
            return;
        }
        out.line("Copy broker.pem, ca.pem, users and node*.properties to each machine, and start its broker:\n");
        for (int i = 0; i < machines.size(); i++) {
            out.line("  gokafka server --config " + folder.resolve(SecureDirectory.nodeFile(i)) + "    # on "
                    + machines.get(i));
        }
    }
}
