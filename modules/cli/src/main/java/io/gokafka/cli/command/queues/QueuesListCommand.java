package io.gokafka.cli.command.queues;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.GroupType;
import io.gokafka.api.request.RequestException;
import io.gokafka.cli.command.groups.QueueJson;
import io.gokafka.cli.command.groups.QueueViews;
import io.gokafka.cli.command.groups.ShareGroups;
import io.gokafka.cli.command.shared.ClientCommand;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.OutageWarnings;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.client.GokafkaClient;
import java.util.List;
import java.util.Optional;

@Declaration(summary = "list work queues with their job counts", examples = "gokafka queues list", details = """
                Lists all share groups with their topics, members and [job
                counts](docs/reference/metrics.md#queues). Only workers with a session, such as Kafka's clients, are members.
                `queues work` and workers that receive jobs over HTTP or gRPC are not, but their jobs count as in flight.
                """)
public final class QueuesListCommand extends ClientCommand {
    @Override
    public ExitCode run(Invocation invocation) {
        invocation.plain().end();
        try (GokafkaClient client = connection.connect(invocation);
                OutageWarnings outages = new OutageWarnings(invocation, client)) {
            List<QueueViews.Queue> queues = client.groups().list().stream()
                    .filter(group -> group.type() == GroupType.SHARE)
                    .flatMap(group -> describe(client, group.name()).stream())
                    .toList();
            output.show(
                    invocation.out(),
                    () -> QueueViews.list(queues),
                    () -> queues.stream().map(QueueJson::of).toList());
            outages.noResponse(queues.stream().flatMap(queue -> queue.partitions().stream()));
        }
        return ExitCode.OK;
    }

    /** Empty if the group has just been deleted, or the user may only list it. */
    private static Optional<QueueViews.Queue> describe(GokafkaClient client, String group) {
        try {
            return Optional.of(ShareGroups.describe(client, client.groups().describe(group)));
        } catch (RequestException e) {
            if (e.code() != ErrorCode.UNKNOWN_GROUP && e.code() != ErrorCode.GROUP_DENIED) {
                throw e;
            }
            return Optional.empty();
        }
    }
}
