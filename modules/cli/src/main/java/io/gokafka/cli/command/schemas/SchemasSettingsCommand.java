package io.gokafka.cli.command.schemas;

import com.beust.jcommander.Parameter;
import io.gokafka.api.request.AlterSchemaConfig;
import io.gokafka.api.request.CompatibilityLevel;
import io.gokafka.api.request.DescribeSchemaSettings;
import io.gokafka.api.request.SchemaMode;
import io.gokafka.api.request.SchemaSettings;
import io.gokafka.cli.command.shared.ClientCommand;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.OutageWarnings;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.cli.text.Table;
import io.gokafka.client.GokafkaClient;
import io.gokafka.client.Schemas;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

@Declaration(
        arguments = "[SUBJECT]",
        summary = "show or change the compatibility level and mode",
        examples = {"gokafka schemas settings", "gokafka schemas settings orders-value --compatibility full"},
        details = """
                Without SUBJECT, shows or changes the global mode and [compatibility
                level](docs/guides/schemas.md#change-a-schema).
                """)
public final class SchemasSettingsCommand extends ClientCommand {
    /** An explicit value, because a switch could not turn the setting off. */
    enum Toggle {
        TRUE,
        FALSE
    }

    @Parameter(
            names = "--compatibility",
            order = 1,
            placeholder = "LEVEL",
            description =
                    "Compatibility level: none, backward, forward or full; the last three accept a _transitive suffix")
    private @Nullable CompatibilityLevel compatibility;

    @Parameter(
            names = "--mode",
            order = 2,
            placeholder = "MODE",
            description = "Mode: readwrite, readonly, readonly_override or import")
    private @Nullable SchemaMode mode;

    @Parameter(
            names = "--normalize",
            order = 3,
            placeholder = "true|false",
            description = "Whether to normalize schemas on every registration and lookup")
    private @Nullable Toggle normalize;

    @Parameter(names = "--reset", order = 4, description = "Reset the settings to their defaults first")
    private boolean reset;

    @Parameter(names = "--force", order = 5, description = "Switch to import mode even if schemas already exist")
    private boolean force;

    @Override
    public ExitCode run(Invocation invocation) {
        @Nullable String named = invocation.plain().next();
        invocation.plain().end();
        if (named != null && named.isEmpty()) {
            throw CliException.usage("SUBJECT is empty; specify a subject, or omit it for the global settings");
        }
        String subject = named == null ? SchemaSettings.REGISTRY : named;
        try (GokafkaClient client = connection.connect(invocation);
                var _ = new OutageWarnings(invocation, client)) {
            change(client.schemas(), subject);
            DescribeSchemaSettings.Result settings = client.schemas().settings(subject);
            output.show(invocation.out(), () -> table(settings, named == null), () -> json(settings));
        }
        return ExitCode.OK;
    }

    /** Read-only mode rejects the other changes, so it is lifted before them and set after them. */
    private void change(Schemas schemas, String subject) {
        boolean locks = mode == SchemaMode.READONLY || mode == SchemaMode.READONLY_OVERRIDE;
        if (reset || (mode != null && !locks)) {
            schemas.setMode(subject, Optional.ofNullable(locks ? null : mode), force);
        }
        if (reset || compatibility != null || normalize != null) {
            schemas.alter(new AlterSchemaConfig(
                    subject,
                    Optional.ofNullable(compatibility),
                    Optional.ofNullable(normalize).map(Toggle.TRUE::equals),
                    reset));
        }
        if (locks) {
            schemas.setMode(subject, Optional.ofNullable(mode), force);
        }
    }

    private static Table table(DescribeSchemaSettings.Result settings, boolean isRegistry) {
        String here = isRegistry ? "registry" : "subject";
        String above = isRegistry ? "default" : "registry";
        SchemaSettings own = settings.own();
        return Table.of("SETTING", "VALUE", "SOURCE")
                .row(
                        "compatibility",
                        settings.compatibility(),
                        own.compatibility().isPresent() ? here : above)
                .row("mode", settings.mode(), own.mode().equals(Optional.of(settings.mode())) ? here : above)
                .row("normalize", settings.normalize(), own.normalize().isPresent() ? here : above);
    }

    private record SettingsJson(String compatibility, String mode, boolean normalize) {}

    private static SettingsJson json(DescribeSchemaSettings.Result settings) {
        return new SettingsJson(settings.compatibility().name(), settings.mode().name(), settings.normalize());
    }
}
