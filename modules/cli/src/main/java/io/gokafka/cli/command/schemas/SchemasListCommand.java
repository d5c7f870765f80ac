package io.gokafka.cli.command.schemas;

import com.beust.jcommander.Parameter;
import io.gokafka.api.request.ListSubjects;
import io.gokafka.api.request.SchemaVersion;
import io.gokafka.cli.command.shared.ClientCommand;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.OutageWarnings;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.cli.text.Json;
import io.gokafka.cli.text.Table;
import io.gokafka.client.GokafkaClient;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.jspecify.annotations.Nullable;

@Declaration(
        arguments = "[SUBJECT]",
        summary = "list schema registry subjects, or a subject's versions",
        examples = {"gokafka schemas list", "gokafka schemas list orders-value"})
public final class SchemasListCommand extends ClientCommand {
    @Parameter(names = "--prefix", order = 1, placeholder = "TEXT", description = "List only subjects with this prefix")
    private String prefix = "";

    @Parameter(names = "--deleted", order = 2, description = "Include soft-deleted subjects and versions")
    private boolean deleted;

    @Override
    public ExitCode run(Invocation invocation) {
        @Nullable String subject = invocation.plain().next();
        invocation.plain().end();
        if (subject != null && !prefix.isEmpty()) {
            throw CliException.usage("specify either a subject or --prefix, not both");
        }
        try (GokafkaClient client = connection.connect(invocation);
                var _ = new OutageWarnings(invocation, client)) {
            if (subject == null) {
                List<ListSubjects.Subject> subjects = client.schemas().subjects(prefix, deleted);
                output.show(
                        invocation.out(),
                        () -> subjects(subjects),
                        () -> subjects.stream().map(SchemasListCommand::json).toList());
            } else {
                List<SchemaVersion> versions = client.schemas().versions(subject, deleted);
                output.show(invocation.out(), () -> versions(versions), () -> SchemaViews.json(versions));
            }
        }
        return ExitCode.OK;
    }

    private static Table subjects(List<ListSubjects.Subject> subjects) {
        Table table = Table.of("SUBJECT", "TYPE", "VERSIONS", "LATEST", "ID", "COMPATIBILITY", "MODE");
        subjects.forEach(subject -> table.row(
                subject.name(),
                subject.latest().type(),
                subject.versionCount(),
                subject.latest().deleted() ? "deleted" : subject.latest().version(),
                subject.latest().id(),
                subject.compatibility(),
                subject.mode()));
        return table;
    }

    private static Table versions(List<SchemaVersion> versions) {
        Table table = Table.of("VERSION", "ID", "TYPE", "REGISTERED", "DELETED");
        versions.forEach(version -> table.row(
                version.version(),
                version.id(),
                version.type(),
                Instant.ofEpochMilli(version.registeredAt()).truncatedTo(ChronoUnit.SECONDS),
                version.deleted() ? "yes" : "no"));
        return table;
    }

    private record SubjectJson(int versions, String compatibility, String mode) {}

    private static Object json(ListSubjects.Subject subject) {
        return Json.merge(
                SchemaViews.json(subject.latest()),
                new SubjectJson(
                        subject.versionCount(),
                        subject.compatibility().name(),
                        subject.mode().name()));
    }
}
