package io.gokafka.cli.command.tiering;

import com.beust.jcommander.Parameter;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.DescribeTiering;
import io.gokafka.broker.admin.ClusterAccess;
import io.gokafka.cli.command.shared.ClientCommand;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.OutageWarnings;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.client.GokafkaClient;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

@Declaration(
        summary = "show local and remote storage usage for tiered topics",
        examples = "gokafka tiering status --topic orders",
        details = """
                Shows the local and remote portions of each [tiered](docs/operations/tiering.md) partition, and any
                problems with the object store.
                """)
public final class TieringStatusCommand extends ClientCommand {
    @Parameter(
            names = "--topic",
            order = 1,
            placeholder = "NAME",
            description = "Only this topic (default: all tiered topics)")
    private @Nullable String topic;

    @Override
    public ExitCode run(Invocation invocation) {
        invocation.plain().end();
        try (GokafkaClient client = connection.connect(invocation);
                OutageWarnings outages = new OutageWarnings(invocation, client)) {
            DescribeTiering.Result state = client.tiering().describe(Objects.requireNonNullElse(topic, ""));
            output.show(
                    invocation.out(),
                    () -> TieringViews.table(state.partitions()),
                    () -> new StatusJson(TieringViews.json(state.partitions()), state.attention()));
            invocation.out().flush();
            outages.noResponse("partition", omitted(client, state));
            TieringViews.warnings(state).forEach(invocation.err()::println);
        }
        return ExitCode.OK;
    }

    /** Brokers omit partitions whose leader does not respond. */
    private Stream<TopicPartition> omitted(GokafkaClient client, DescribeTiering.Result state) {
        Set<TopicPartition> shown = state.partitions().stream()
                .map(each -> new TopicPartition(each.topic(), each.partition()))
                .collect(Collectors.toSet());
        return client.topics().list().stream()
                .filter(each -> TieringViews.isTiered(each)
                        && (topic == null || each.name().equals(topic)))
                .flatMap(each -> ClusterAccess.partitionsOf(each).stream())
                .filter(partition -> !shown.contains(partition));
    }

    private record StatusJson(List<TieringViews.PartitionJson> partitions, List<String> attention) {}
}
