package io.gokafka.cli.command.schemas;

import com.beust.jcommander.Parameter;
import com.beust.jcommander.ParametersDelegate;
import io.gokafka.api.request.CheckSchema;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.SchemaConflict;
import io.gokafka.api.request.SchemaDefinition;
import io.gokafka.cli.command.shared.ClientCommand;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.client.GokafkaClient;
import io.gokafka.client.Schemas;
import io.gokafka.common.text.TerminalText;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

@Declaration(
        arguments = "SUBJECT FILE",
        summary = "check whether a subject would accept a schema, and if not, why",
        examples = "gokafka schemas check orders-value order.avsc",
        details = """
                Changes nothing. Exits with 0 if the schema would be accepted, 1 if it is incompatible or invalid, 2 for
                a usage error or a missing file, and 3 if the cluster does not respond.
                """)
public final class SchemasCheckCommand extends ClientCommand {
    @ParametersDelegate
    private final SchemaFileOptions file = new SchemaFileOptions();

    @Parameter(
            names = "--against",
            order = 12,
            placeholder = "VERSION",
            description = "Compare with this version only (default: as required by the subject's compatibility level)")
    private @Nullable Integer against;

    @Override
    public ExitCode run(Invocation invocation) throws IOException {
        String subject = invocation.plain().required("SUBJECT");
        String path = invocation.plain().last("FILE");
        if (against != null && against < 1) {
            throw CliException.usage("--against must be at least 1, not " + against);
        }
        SchemaDefinition schema = file.read(path, invocation.terminal());
        try (GokafkaClient client = connection.connect(invocation)) {
            CheckSchema request = new CheckSchema(subject, schema, against == null ? 0 : against, false);
            CheckSchema.Result result = SchemaFileOptions.checkingType(
                    schema, () -> client.schemas().check(request));
            boolean isCompatible = result.conflicts().isEmpty();
            boolean isNew = isCompatible && isNew(client.schemas(), subject);
            output.showLine(
                    invocation.out(),
                    text(subject, result, isNew),
                    () -> new CheckJson(
                            subject,
                            isCompatible,
                            result.level().name(),
                            isNew,
                            result.conflicts().stream()
                                    .map(SchemasCheckCommand::json)
                                    .toList()));
            return isCompatible ? ExitCode.OK : ExitCode.FAILED;
        }
    }

    /** A misspelled subject accepts any schema, so the user is told when it is new. */
    private static boolean isNew(Schemas schemas, String subject) {
        try {
            var _ = schemas.latest(subject);
            return false;
        } catch (RequestException e) {
            if (e.code() != ErrorCode.UNKNOWN_SUBJECT) {
                throw e;
            }
            return true;
        }
    }

    private static String text(String subject, CheckSchema.Result result, boolean isNew) {
        if (isNew) {
            return "the schema is valid; subject " + subject
                    + " does not exist yet, so there is nothing to compare it with";
        }
        return "the schema is " + (result.conflicts().isEmpty() ? "" : "not ") + "compatible with " + subject
                + " at level " + result.level()
                + result.conflicts().stream()
                        .map(conflict -> "\n- " + TerminalText.printable(conflict.explanation()))
                        .collect(Collectors.joining());
    }

    private record CheckJson(
            String subject, boolean compatible, String level, boolean newSubject, List<ConflictJson> conflicts) {}

    private record ConflictJson(
            int version, String direction, String place, String rule, String message, String remedy) {}

    private static ConflictJson json(SchemaConflict conflict) {
        return new ConflictJson(
                conflict.version(),
                conflict.backward() ? "BACKWARD" : "FORWARD",
                conflict.place(),
                conflict.rule(),
                conflict.message(),
                conflict.remedy());
    }
}
