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
import io.gokafka.cli.text.JsonWriter;
import io.gokafka.client.GokafkaClient;
import io.gokafka.client.ProducerFencedException;
import io.gokafka.client.Redrive;
import io.gokafka.client.TransactionAbortedException;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

@Declaration(
        arguments = "NAME",
        summary = "send a share group's dead letters back",
        examples = {"gokafka groups redrive mailer --dry-run", "gokafka groups redrive mailer"},
        details = """
                The command [sends a share group's dead-letter records
                back](docs/guides/queues.md#send-dead-letters-back), and may be repeated. A topic of which the group has
                no offsets also needs `--force`. The exit code is 1 when a dead-letter record has only headers, and its
                original record is deleted.
                """)
public final class GroupsRedriveCommand extends ClientCommand {
    @Parameter(
            names = "--to",
            order = 1,
            placeholder = "TOPIC",
            description = "The topic that gets the records (default: the topic that each came from)")
    private @Nullable String to;

    @Parameter(
            names = "--from",
            order = 2,
            placeholder = "TOPIC",
            description = "The dead-letter topic (default: that of the group's settings)")
    private @Nullable String from;

    @Parameter(
            names = "--force",
            order = 3,
            description = "Send records back to a topic that other groups read, or that is compacted")
    private boolean force;

    @Parameter(names = "--dry-run", order = 4, description = "Only count what would be sent")
    private boolean dryRun;

    @Override
    public ExitCode run(Invocation invocation) {
        String group = invocation.plain().last("NAME");
        if (group.isEmpty()) {
            throw CliException.usage("NAME is empty; give the share group's name");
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
            throw CliException.failed("another redrive of group '" + group + "' has begun, and goes on instead", e);
        } catch (TransactionAbortedException e) {
            throw CliException.failed(e.getMessage() + "; no letter is lost: run the command again to go on", e);
        }
        output.showLine(invocation.out(), text(result), json -> json(json, result));
        if (result.missing() > 0) {
            throw CliException.failed(Amounts.plural(result.missing(), "dead letter")
                    + " cannot be sent, because the original records are deleted: "
                    + String.join(", ", result.firstMissing())
                    + (result.missing() > result.firstMissing().size() ? " and others" : "")
                    + "; with errors.deadletterqueue.copy.record.enable=true, dead letters have their own copy");
        }
        return ExitCode.OK;
    }

    private static Optional<String> topic(@Nullable String name) {
        return Optional.ofNullable(name).map(TargetOptions::checkedTopic);
    }

    private String text(Redrive.Result result) {
        return (dryRun ? "would send " : "sent ") + Amounts.plural(result.sent(), "dead letter") + " from "
                + result.source() + (to == null ? " back" : " to " + to)
                + (result.duplicates() > 0 ? ", without " + Amounts.plural(result.duplicates(), "duplicate") : "");
    }

    private void json(JsonWriter json, Redrive.Result result) {
        json.object()
                .name("dryRun")
                .value(dryRun)
                .field("from", result.source())
                .field("sent", result.sent())
                .field("duplicates", result.duplicates())
                .field("missing", result.missing())
                .strings("firstMissing", result.firstMissing())
                .endObject();
    }
}
