package io.gokafka.cli.command.schemas;

import com.beust.jcommander.Parameter;
import io.gokafka.broker.registry.OtherRegistry;
import io.gokafka.broker.registry.RegistryException;
import io.gokafka.broker.registry.RegistryHttp;
import io.gokafka.broker.registry.RegistryReader;
import io.gokafka.cli.command.shared.ClientCommand;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.cli.schema.ImportReport;
import io.gokafka.cli.schema.RegistryImport;
import io.gokafka.cli.text.Amounts;
import io.gokafka.client.GokafkaClient;
import io.gokafka.client.RegistryConfigFile;
import io.gokafka.common.text.TerminalText;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

@Declaration(
        summary = "import another schema registry, preserving IDs and versions",
        examples = "gokafka schemas import --from https://registry.example.com --source-config registry.properties",
        details = """
                [Copies all subjects](docs/reference/schema-import.md) with their IDs, GUIDs, metadata, versions and
                compatibility levels, including soft-deleted versions. Rerun it to pick up new schemas or to resume after
                an interruption. It never overwrites anything, and reports IDs that already refer to a different schema.
                Exits with 1 if anything could not be copied.
                """)
public final class SchemasImportCommand extends ClientCommand {
    private static final int MAX_SHOWN = 50;
    private static final RegistryHttp.Flags FLAGS = new RegistryHttp.Flags("--from", "--source-config");

    @Parameter(
            names = "--from",
            order = 1,
            placeholder = "URL",
            description = "URL of the source registry (its schema.registry.url)")
    private @Nullable String from;

    @Parameter(
            names = "--source-config",
            order = 2,
            placeholder = "FILE",
            description =
                    "Client properties file for the source registry: basic.auth.user.info or bearer.auth.token, and ssl.* settings")
    private @Nullable Path sourceConfig;

    @Parameter(
            names = "--dry-run",
            order = 3,
            description = "Show what would be copied and any conflicts, without importing")
    private boolean dryRun;

    @Override
    public ExitCode run(Invocation invocation) {
        invocation.plain().end();
        if (from == null) {
            throw CliException.usage(
                    "--from is required; specify the source registry, such as --from http://HOST:8081");
        }
        String url = from;
        var _ = reading(() -> RegistryHttp.address(url, FLAGS));
        RegistryHttp.Login login = Optional.ofNullable(sourceConfig)
                .map(RegistryConfigFile::read)
                .map(file -> new RegistryHttp.Login(Optional.of(file.tls()), file.authorization()))
                .orElse(RegistryHttp.Login.NONE);
        if (login.authorization().isPresent()) {
            connection.secrets().checkUrl("the registry's credentials", url);
        }
        Duration timeout = connection.timeout().orElse(Duration.ofSeconds(30));
        try (GokafkaClient client = connection.connect(invocation, timeout)) {
            OtherRegistry source = reading(() -> {
                try (RegistryHttp http = new RegistryHttp(url, login, timeout, FLAGS)) {
                    return new RegistryReader(http, Long.MAX_VALUE).read();
                }
            });
            invocation.stop().onStop(() -> reportStopped(invocation), Duration.ZERO);
            ImportReport report = run(new RegistryImport(client.schemas(), source, dryRun), invocation);
            output.showLine(invocation.out(), text(report), () -> json(report));
            return report.problems().isEmpty() ? ExitCode.OK : ExitCode.FAILED;
        }
    }

    /** Subjects stay in import mode after a failure, because a new schema could take an ID that the import still needs. */
    private ImportReport run(RegistryImport copy, Invocation invocation) {
        try {
            return copy.run();
        } catch (RuntimeException e) {
            if (copy.hasBegun()) {
                reportStopped(invocation);
            }
            throw e;
        }
    }

    private static <T> T reading(Supplier<T> step) {
        try {
            return step.get();
        } catch (RegistryException e) {
            String unchanged = e.getMessage() + "; nothing was imported";
            throw switch (e.kind()) {
                case BAD_URL -> CliException.usage(String.valueOf(e.getMessage()));
                case REFUSED -> CliException.failed(unchanged, e);
                case NO_ANSWER -> CliException.of(ExitCode.UNREACHABLE, unchanged, e);
                case INTERRUPTED -> CliException.of(ExitCode.INTERRUPTED, unchanged, e);
            };
        }
    }

    private void reportStopped(Invocation invocation) {
        if (!dryRun) {
            invocation.err().println("gokafka: stopped; subjects remain in IMPORT mode until you rerun the command");
        }
    }

    private String text(ImportReport report) {
        return (dryRun ? "would import " : "imported ") + Amounts.plural(report.imported(), "version") + ", "
                + Amounts.plural(report.deleted(), "soft deletion") + " and "
                + Amounts.plural(report.settings(), "setting")
                + "; " + Amounts.plural(report.present(), "version") + " already present"
                + list("Notes", report.notes()) + list("Not imported", report.problems());
    }

    private static String list(String heading, List<String> items) {
        if (items.isEmpty()) {
            return "";
        }
        return items.stream()
                        .limit(MAX_SHOWN)
                        .map(item -> "\n- " + TerminalText.printable(item))
                        .collect(Collectors.joining("", "\n\n" + heading + ":", ""))
                + (items.size() > MAX_SHOWN
                        ? "\n- and " + (items.size() - MAX_SHOWN) + " more; use --output json for the full list"
                        : "");
    }

    private record ReportJson(
            int imported,
            int present,
            int deleted,
            int settings,
            List<String> notes,
            List<String> problems,
            boolean dryRun) {}

    private ReportJson json(ImportReport report) {
        return new ReportJson(
                report.imported(),
                report.present(),
                report.deleted(),
                report.settings(),
                report.notes(),
                report.problems(),
                dryRun);
    }
}
