package io.gokafka.cli.command.schemas;

import com.beust.jcommander.Parameter;
import io.gokafka.api.request.DescribeSchema;
import io.gokafka.api.request.DescribeSchemaVersion;
import io.gokafka.api.request.SchemaMetadata;
import io.gokafka.api.request.SchemaVersion;
import io.gokafka.cli.command.shared.ClientCommand;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.OutageWarnings;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.cli.io.Terminal;
import io.gokafka.cli.schema.SchemaName;
import io.gokafka.cli.text.Json;
import io.gokafka.client.GokafkaClient;
import io.gokafka.client.Schemas;
import io.gokafka.common.text.TerminalText;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

@Declaration(
        arguments = "SCHEMA",
        summary = "show a schema by SUBJECT[@VERSION] or id:N",
        examples = {"gokafka schemas show orders-value", "gokafka schemas show id:7 --text-only"},
        details = "The output includes the schema's ID, GUID, references and metadata.")
public final class SchemasShowCommand extends ClientCommand {
    @Parameter(names = "--text-only", order = 1, description = "Print only the schema text, for saving to a file")
    private boolean textOnly;

    @Override
    public ExitCode run(Invocation invocation) {
        SchemaName name = SchemaName.parse("SCHEMA", invocation.plain().required("SCHEMA"));
        invocation.plain().end();
        if (textOnly && output.isJson()) {
            throw CliException.usage(
                    "--text-only and --output json are mutually exclusive; the JSON output has the text in \"schema\"");
        }
        try (GokafkaClient client = connection.connect(invocation);
                var _ = new OutageWarnings(invocation, client)) {
            show(find(client.schemas(), name), invocation);
        }
        return ExitCode.OK;
    }

    private record Found(DescribeSchema.Result schema, List<SchemaVersion> referencedBy) {}

    private static Found find(Schemas schemas, SchemaName name) {
        return switch (name) {
            case SchemaName.Id(int id) -> new Found(schemas.describeWithVersions(id), List.of());
            case SchemaName.Version(String subject, int number) -> {
                DescribeSchemaVersion.Result found = schemas.describe(subject, number, number != SchemaVersion.LATEST);
                SchemaVersion version = found.version();
                yield new Found(
                        new DescribeSchema.Result(
                                version.id(), found.schema(), found.dependencies(), List.of(version), version.guid()),
                        found.referencedBy());
            }
        };
    }

    private void show(Found found, Invocation invocation) {
        if (output.isJson()) {
            invocation.out().line(Json.of(SchemaJson.of(found.schema(), found.referencedBy())));
            return;
        }
        String text = found.schema()
                .schema()
                .parseRegistered(
                        invocation.connector().schemaFormats(), found.schema().dependencies())
                .displayText()
                .stripTrailing();
        // A file must get the schema unchanged, but a terminal must not get control characters.
        invocation
                .out()
                .line(
                        textOnly && !Terminal.outputIsTerminal()
                                ? text
                                : TerminalText.printableLines((textOnly ? "" : heading(found)) + text));
    }

    private static String heading(Found found) {
        DescribeSchema.Result schema = found.schema();
        List<String> lines = new ArrayList<>();
        lines.add("ID:             " + schema.id());
        schema.guid().ifPresent(guid -> lines.add("GUID:           " + guid));
        lines.add("Type:           " + schema.schema().type());
        lines.add("Version:        " + SchemaViews.names(schema.versions()));
        schema.schema()
                .references()
                .forEach(reference -> lines.add(
                        "Reference:      " + reference.name() + "=" + reference.subject() + "@" + reference.version()));
        SchemaMetadata metadata = schema.schema().metadata();
        metadata.properties()
                .forEach((name, value) -> lines.add("Property:       " + name + "="
                        + (metadata.sensitive().contains(name) ? "(sensitive)" : value)));
        metadata.tags()
                .forEach(tagged ->
                        lines.add("Tags:           " + tagged.path() + "=" + String.join(",", tagged.tags())));
        if (!found.referencedBy().isEmpty()) {
            lines.add("Referenced by:  " + SchemaViews.names(found.referencedBy()));
        }
        return lines.stream().map(TerminalText::printable).collect(Collectors.joining("\n", "", "\n\n"));
    }
}
