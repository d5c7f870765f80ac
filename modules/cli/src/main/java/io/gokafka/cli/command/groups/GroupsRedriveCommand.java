package io.gokafka.cli.command.groups;

import com.beust.jcommander.Parameter;
import io.gokafka.cli.command.shared.ClientCommand;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.OrderWarnings;
import io.gokafka.cli.command.shared.TargetOptions;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.cli.text.Amounts;
import io.gokafka.client.GokafkaClient;
import io.gokafka.client.ProducerFencedException;
import io.gokafka.client.Redrive;
import io.gokafka.client.TransactionAbortedException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

@Declaration(
        arguments = "NAME",
        summary = "resend a share group's dead-letter records",
        examples = {"gokafka groups redrive mailer --dry-run", "gokafka groups redrive mailer"},
        details = """
                [Resends a share group's dead-letter records](docs/guides/queues.md#redrive-dead-letters), and is
                safe to rerun. `--force` is also required for a topic in which the group has no offsets. Exits with
                code 1 if a dead-letter record contains only headers and its original has been deleted.
                """)
public final class GroupsRedriveCommand extends ClientCommand {
    @Parameter(
            names = "--to",
            order = 1,
            placeholder = "TOPIC",
            description = "Destination topic (default: each record's original topic)")
    private @Nullable String to;

    @Parameter(
            names = "--from",
            order = 2,
            placeholder = "TOPIC",
            description = "Dead-letter topic to read (default: from the group's settings)")
    private @Nullable String from;

    @Parameter(
            names = "--force",
            order = 3,
            description = "Resend even if the topic is compacted or other groups consume it")
    private boolean force;

    @Parameter(names = "--dry-run", order = 4, description = "Count the records without sending them")
    private boolean dryRun;

    @Override
    public ExitCode run(Invocation invocation) {
        String group = invocation.plain().last("NAME");
        if (group.isEmpty()) {
            throw CliException.usage("NAME must not be empty; specify the share group");
        }
        Redrive redrive = new Redrive(group, topic(from), topic(to), force, dryRun);
        Redrive.Result result;
        try (GokafkaClient client = connection.connect(invocation, Duration.ofSeconds(30))) {
            result = client.queues().redrive(redrive);
            if (result.sent() > 0) {
                new OrderWarnings(client)
                        .ofRedrive(group)
                        .forEach(warning -> invocation.err().println("warning: " + warning));
            }
        } catch (ProducerFencedException e) {
            throw CliException.failed("another redrive of group '" + group + "' has started and taken over", e);
        } catch (TransactionAbortedException e) {
            throw CliException.failed(e.getMessage() + "; no records were lost, so rerun the command to continue", e);
        }
        output.showLine(invocation.out(), text(result), () -> json(result));
        if (result.missing() > 0) {
            throw CliException.failed(
                    Amounts.plural(result.missing(), "dead-letter record")
                            + " cannot be resent because the originals have been deleted: "
                            + String.join(", ", result.firstMissing())
                            + (result.missing() > result.firstMissing().size() ? " and others" : "")
                            + "; set errors.deadletterqueue.copy.record.enable=true to keep a copy in future dead-letter records");
        }
        return ExitCode.OK;
    }

    private static Optional<String> topic(@Nullable String name) {
        return Optional.ofNullable(name).map(TargetOptions::checkedTopic);
    }

    private String text(Redrive.Result result) {
        return (dryRun ? "would resend " : "resent ") + Amounts.plural(result.sent(), "dead-letter record") + " from "
                + result.source() + (to == null ? "" : " to " + to)
                + (result.duplicates() > 0 ? ", skipping " + Amounts.plural(result.duplicates(), "duplicate") : "");
    }

    private record RedriveJson(
            boolean dryRun, String from, long sent, long duplicates, long missing, List<String> firstMissing) {}

    private RedriveJson json(Redrive.Result result) {
        return new RedriveJson(
                dryRun, result.source(), result.sent(), result.duplicates(), result.missing(), result.firstMissing());
    }
}
