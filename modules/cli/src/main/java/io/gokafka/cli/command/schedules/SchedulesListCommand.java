package io.gokafka.cli.command.schedules;

import com.beust.jcommander.Parameter;
import com.beust.jcommander.ParametersDelegate;
import io.gokafka.api.record.ScheduledRecords;
import io.gokafka.api.request.ListSchedules;
import io.gokafka.api.request.SchedulePage;
import io.gokafka.broker.admin.ClusterAccess;
import io.gokafka.cli.args.Values;
import io.gokafka.cli.command.shared.ClientCommand;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.OutageWarnings;
import io.gokafka.cli.command.shared.TargetOptions;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.cli.text.Json;
import io.gokafka.client.GokafkaClient;
import io.gokafka.client.Schedules;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

@Declaration(
        arguments = "[TOPIC]",
        summary = "list schedule topics, or the records waiting in one",
        examples = {
            "gokafka schedules list",
            "gokafka schedules list mails.later --from 2027-03-01T09:00:00Z --limit 20"
        },
        details = """
                Without TOPIC, lists each [schedule topic](docs/guides/scheduled-records.md) with its target, number of
                waiting records, next due time, delivery lag and any problem. Exits with 1 if a topic's leaders do not
                respond.

                With TOPIC, lists the waiting records by due time, along with each partition's most recent reason for
                rejecting a record in the last ten minutes. `--limit` may be 0. Keys that are not printable text are
                shown in Base64 (`keyBase64` in JSON).
                """)
public final class SchedulesListCommand extends ClientCommand {
    private static final int DEFAULT_LIMIT = 100;

    /** The whole table is held in memory to compute its column widths. */
    private static final int MAX_LIMIT = 100_000;

    @Parameter(
            names = "--limit",
            order = 1,
            placeholder = "N",
            description = "Maximum number of records to list, up to 100000 (default 100)")
    private @Nullable Integer limit;

    @Parameter(
            names = "--from",
            order = 2,
            placeholder = "TIME",
            description = "List only records due at or after this time, such as 2027-03-01T09:00:00Z")
    private @Nullable String from;

    @Parameter(names = "--key", order = 3, placeholder = "KEY", description = "Show only the record with this key")
    private @Nullable String key;

    @ParametersDelegate
    private final KeyOptions keyOptions = new KeyOptions();

    @Override
    public ExitCode run(Invocation invocation) throws InterruptedException {
        String topic = invocation.plain().next();
        invocation.plain().end();
        checkFlags(topic != null);
        return topic == null ? listTopics(invocation) : listRecords(invocation, TargetOptions.checkedTopic(topic));
    }

    private void checkFlags(boolean hasTopic) {
        boolean hasRange = limit != null || from != null;
        if (!hasTopic && (hasRange || key != null)) {
            throw CliException.usage("--limit, --from and --key require a topic; usage: gokafka schedules list TOPIC");
        }
        if (hasRange && key != null) {
            throw CliException.usage("--key selects a single record and cannot be combined with --limit or --from");
        }
        if (limit != null && (limit < 0 || limit > MAX_LIMIT)) {
            throw CliException.usage("--limit must be between 0 and " + MAX_LIMIT + ", not " + limit);
        }
    }

    private ExitCode listTopics(Invocation invocation) {
        try (GokafkaClient client = connection.connect(invocation);
                var _ = new OutageWarnings(invocation, client)) {
            List<TopicSummary> topics = ClusterAccess.each(
                    client.topics().list().stream()
                            .filter(topic ->
                                    ScheduledRecords.targetOf(topic.configs()).isPresent())
                            .toList(),
                    topic -> TopicSummary.read(client, topic));
            output.show(
                    invocation.out(),
                    () -> ScheduleViews.topics(topics),
                    () -> topics.stream().map(ScheduleViews::json).toList());
            return topics.stream().anyMatch(TopicSummary::hasFailed) ? ExitCode.FAILED : ExitCode.OK;
        }
    }

    private ExitCode listRecords(Invocation invocation, String topic) throws InterruptedException {
        Optional<byte[]> wanted = Optional.ofNullable(key).map(keyOptions::bytes);
        SchedulePage.Position start =
                new SchedulePage.Position(from == null ? 0 : Values.dueTime("--from", from), 0, 0);
        try (GokafkaClient client = connection.connect(invocation);
                var _ = new OutageWarnings(invocation, client)) {
            HiddenRecords.cause(client, topic).ifPresent(invocation::warnIncomplete);
            Schedules schedules = client.schedules();
            SchedulePage page = wanted.isPresent()
                    ? schedules
                            .list(topic, 0)
                            .with(schedules.find(topic, wanted.get()).stream().toList(), false)
                    : readPages(schedules, topic, start);
            if (output.isJson()) {
                invocation.out().line(Json.of(ScheduleViews.json(topic, page)));
            } else {
                invocation.out().text(ScheduleViews.records(page));
            }
        }
        return ExitCode.OK;
    }

    private SchedulePage readPages(Schedules schedules, String topic, SchedulePage.Position start) {
        int wanted = limit == null ? DEFAULT_LIMIT : limit;
        List<ListSchedules.Schedule> records = new ArrayList<>();
        SchedulePage.Position position = start;
        while (true) {
            SchedulePage page =
                    schedules.list(topic, position, Math.min(wanted - records.size(), ListSchedules.MAX_LIMIT));
            records.addAll(page.schedules());
            if (records.size() >= wanted || page.next().isEmpty()) {
                return page.with(records, page.hasMore());
            }
            position = page.next().orElseThrow();
        }
    }
}
