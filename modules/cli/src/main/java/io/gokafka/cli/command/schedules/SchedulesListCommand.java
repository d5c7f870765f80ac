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
import io.gokafka.client.GokafkaClient;
import io.gokafka.client.Schedules;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

@Declaration(
        arguments = "[TOPIC]",
        summary = "list the schedule topics, or the records that wait in one",
        examples = {
            "gokafka schedules list",
            "gokafka schedules list mails.later --from 2027-03-01T09:00:00Z --limit 20"
        },
        details = """
                Without a topic, the list has each [schedule topic](docs/guides/scheduled-records.md) with its target,
                count of waiting records, next due time, lateness and problem. The exit code is 1 when a topic's leaders
                do not answer.

                With a topic, the list has the waiting records by due time, and why each partition has last refused a
                record within ten minutes. `--limit` may be 0. A key that is no printable text is shown as Base64; in
                JSON as `keyBase64`.
                """)
public final class SchedulesListCommand extends ClientCommand {
    private static final int DEFAULT_LIMIT = 100;

    /** The whole table is in memory, for the widths of its columns. */
    private static final int MAX_LIMIT = 100_000;

    @Parameter(
            names = "--limit",
            order = 1,
            placeholder = "N",
            description = "The most records to list, up to 100000 (default 100)")
    private @Nullable Integer limit;

    @Parameter(
            names = "--from",
            order = 2,
            placeholder = "TIME",
            description = "Only records that are due at this time or later, such as 2027-03-01T09:00:00Z")
    private @Nullable String from;

    @Parameter(names = "--key", order = 3, placeholder = "KEY", description = "Only the record of this key")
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
            throw CliException.usage("--limit, --from and --key need a topic; write gokafka schedules list TOPIC");
        }
        if (hasRange && key != null) {
            throw CliException.usage("--key finds one record; leave out --limit and --from");
        }
        if (limit != null && (limit < 0 || limit > MAX_LIMIT)) {
            throw CliException.usage("--limit is " + limit + "; allowed are 0 to " + MAX_LIMIT);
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
                    invocation.out(), () -> ScheduleViews.topics(topics), json -> ScheduleViews.topics(json, topics));
            return topics.stream().anyMatch(TopicSummary::hasFailed) ? ExitCode.FAILED : ExitCode.OK;
        }
    }

    private ExitCode listRecords(Invocation invocation, String topic) throws InterruptedException {
        Optional<byte[]> wanted = Optional.ofNullable(key).map(keyOptions::bytes);
        SchedulePage.Position start =
                new SchedulePage.Position(from == null ? 0 : Values.dueTime("--from", from), 0, 0);
        try (GokafkaClient client = connection.connect(invocation);
                var _ = new OutageWarnings(invocation, client)) {
            HiddenRecords.cause(client, topic)
                    .ifPresent(cause -> invocation.err().println("warning: " + cause));
            Schedules schedules = client.schedules();
            SchedulePage page = wanted.isPresent()
                    ? schedules
                            .list(topic, 0)
                            .with(schedules.find(topic, wanted.get()).stream().toList(), false)
                    : readPages(schedules, topic, start);
            if (output.isJson()) {
                output.showLine(invocation.out(), "", json -> ScheduleViews.records(json, topic, page));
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
