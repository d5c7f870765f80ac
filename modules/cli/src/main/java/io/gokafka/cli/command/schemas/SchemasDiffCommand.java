package io.gokafka.cli.command.schemas;

import com.beust.jcommander.Parameter;
import com.beust.jcommander.ParametersDelegate;
import com.github.difflib.DiffUtils;
import com.github.difflib.UnifiedDiffUtils;
import io.gokafka.api.request.DescribeSchema;
import io.gokafka.api.request.DescribeSchemaVersion;
import io.gokafka.api.request.SchemaDefinition;
import io.gokafka.api.request.SchemaDependency;
import io.gokafka.api.request.SchemaVersion;
import io.gokafka.api.schema.Incompatibility;
import io.gokafka.api.schema.ParsedSchema;
import io.gokafka.api.schema.SchemaFormats;
import io.gokafka.cli.command.shared.ClientCommand;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.cli.schema.SchemaName;
import io.gokafka.client.GokafkaClient;
import io.gokafka.client.Schemas;
import io.gokafka.common.text.TerminalText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

@Declaration(
        arguments = "SCHEMA [SCHEMA]",
        summary = "show the differences between two schemas",
        examples = {
            "gokafka schemas diff orders-value",
            "gokafka schemas diff orders-value@1 orders-value@3",
            "gokafka schemas diff orders-value --file order.avsc"
        },
        details = """
                SCHEMA is `SUBJECT[@VERSION]` or `id:N`. Shows the changed lines, and whether each schema can read
                records written with the other. A single version is compared with the previous one. `--type` and
                `--reference` apply to the schema in `--file`.
                """)
public final class SchemasDiffCommand extends ClientCommand {
    private static final int CONTEXT_LINES = 3;

    @Parameter(
            names = "--file",
            order = 1,
            placeholder = "FILE",
            description = "Compare the schema with this file, or - for standard input")
    private @Nullable String path;

    @ParametersDelegate
    private final SchemaFileOptions file = new SchemaFileOptions();

    private record Side(String name, ParsedSchema schema) {}

    @Override
    public ExitCode run(Invocation invocation) throws IOException {
        SchemaName first = SchemaName.parse("SCHEMA", invocation.plain().required("SCHEMA"));
        Optional<SchemaName> second =
                Optional.ofNullable(invocation.plain().next()).map(name -> SchemaName.parse("SCHEMA", name));
        invocation.plain().end();
        checkTogether(first, second);
        Optional<SchemaDefinition> ofFile =
                path == null ? Optional.empty() : Optional.of(file.read(path, invocation.terminal()));
        SchemaFormats formats = invocation.connector().schemaFormats();
        try (GokafkaClient client = connection.connect(invocation)) {
            Schemas schemas = client.schemas();
            Side named = side(schemas, formats, first);
            if (ofFile.isPresent()) {
                ParsedSchema parsed = SchemaFileOptions.checkingType(
                        ofFile.get(), () -> ofFile.get().parse(formats, dependencies(schemas, ofFile.get())));
                show(named, new Side(String.valueOf(path), parsed), invocation);
            } else if (second.isPresent()) {
                show(named, side(schemas, formats, second.get()), invocation);
            } else {
                show(side(schemas, formats, before(schemas, (SchemaName.Version) first)), named, invocation);
            }
        }
        return ExitCode.OK;
    }

    private void checkTogether(SchemaName first, Optional<SchemaName> second) {
        if (path != null && second.isPresent()) {
            throw CliException.usage("specify either a second schema or --file, not both");
        }
        if (path == null && file.isUsed()) {
            throw CliException.usage("--type and --reference require --file");
        }
        if (path == null && second.isEmpty() && first instanceof SchemaName.Id) {
            throw CliException.usage("a schema ID has no previous version; specify a second schema or --file FILE");
        }
    }

    private static SchemaName before(Schemas schemas, SchemaName.Version name) {
        List<Integer> numbers = schemas.versions(name.subject(), false).stream()
                .map(SchemaVersion::version)
                .toList();
        int later = name.version() == SchemaVersion.LATEST ? numbers.getLast() : name.version();
        int earlier = numbers.stream()
                .filter(number -> number < later)
                .max(Integer::compare)
                .orElseThrow(() -> CliException.failed(name.subject() + " has no version before version " + later
                        + "; specify a second schema or --file FILE"));
        return new SchemaName.Version(name.subject(), earlier);
    }

    private static Side side(Schemas schemas, SchemaFormats formats, SchemaName name) {
        return switch (name) {
            case SchemaName.Id(int id) -> {
                DescribeSchema.Result found = schemas.describe(id);
                yield new Side("id:" + id, found.schema().parseRegistered(formats, found.dependencies()));
            }
            case SchemaName.Version(String subject, int number) -> {
                DescribeSchemaVersion.Result found = schemas.describe(subject, number, number != SchemaVersion.LATEST);
                yield new Side(
                        SchemaViews.name(found.version()),
                        found.schema().parseRegistered(formats, found.dependencies()));
            }
        };
    }

    private static List<SchemaDependency> dependencies(Schemas schemas, SchemaDefinition schema) {
        List<SchemaDependency> all = new ArrayList<>();
        for (SchemaDefinition.Reference reference : schema.references()) {
            DescribeSchemaVersion.Result found = schemas.describe(reference.subject(), reference.version(), false);
            all.addAll(found.dependencies());
            all.add(new SchemaDependency(reference, found.version().id(), found.schema()));
        }
        return all;
    }

    private void show(Side old, Side now, Invocation invocation) {
        List<String> lines = hunks(old.schema().displayText(), now.schema().displayText());
        List<String> backward = reasons(old, now, ParsedSchema.Direction.BACKWARD);
        List<String> forward = reasons(old, now, ParsedSchema.Direction.FORWARD);
        String text = (lines.isEmpty()
                        ? old.name() + " and " + now.name() + " have identical text"
                        : "--- " + old.name() + "\n+++ " + now.name() + "\n" + String.join("\n", lines))
                + "\n\n" + verdict("Backward", now, old, backward) + "\n" + verdict("Forward", old, now, forward);
        output.showLine(invocation.out(), text, () -> new DiffJson(old.name(), now.name(), lines, backward, forward));
    }

    /** A unified diff without its two header lines. Empty for equal texts. */
    static List<String> hunks(String old, String now) {
        List<String> before = old.lines().toList();
        List<String> diff = UnifiedDiffUtils.generateUnifiedDiff(
                "", "", before, DiffUtils.diff(before, now.lines().toList()), CONTEXT_LINES);
        return diff.stream().skip(2).toList();
    }

    private static List<String> reasons(Side old, Side now, ParsedSchema.Direction direction) {
        return now.schema().compareWith(old.schema(), direction).stream()
                .map(Incompatibility::message)
                .toList();
    }

    private static String verdict(String direction, Side reader, Side writer, List<String> reasons) {
        return direction + ": " + reader.name() + (reasons.isEmpty() ? " can read" : " cannot read")
                + " records written with "
                + writer.name()
                + reasons.stream()
                        .map(reason -> "\n  " + TerminalText.printable(reason))
                        .collect(Collectors.joining());
    }

    private record DiffJson(
            String from,
            String to,
            List<String> lines,
            List<String> backwardConflicts,
            List<String> forwardConflicts) {}
}
