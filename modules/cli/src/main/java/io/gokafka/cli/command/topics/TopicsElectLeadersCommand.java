package io.gokafka.cli.command.topics;

import io.gokafka.api.BrokerId;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.RequestException;
import io.gokafka.cli.command.shared.ClientCommand;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.cli.text.Table;
import io.gokafka.client.GokafkaClient;
import io.gokafka.client.OperationTimeoutException;
import io.gokafka.client.Partitions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

@Declaration(
        arguments = "[NAME]",
        summary = "elect preferred leaders for one topic or all topics",
        examples = {"gokafka topics elect-leaders", "gokafka topics elect-leaders orders"},
        details = """
                Runs the equivalent of Kafka's preferred leader election, which makes each partition's first replica
                its leader. Exits with code 1 if an election fails.
                """)
public final class TopicsElectLeadersCommand extends ClientCommand {
    /**
     * The outcome for one partition.
     *
     * @param partition the partition
     * @param preferred its preferred leader
     * @param failure why that broker is not the leader; empty if it is
     */
    private record Outcome(TopicPartition partition, BrokerId preferred, String failure) {}

    @Override
    public ExitCode run(Invocation invocation) {
        List<String> names = new ArrayList<>();
        invocation.plain().peek().ifPresent(_ -> names.add(TopicOptions.name(invocation)));
        try (GokafkaClient client = connection.connect(invocation)) {
            List<Metadata.Topic> topics = names.isEmpty()
                    ? client.topics().list()
                    : List.of(client.topics().describe(names.getFirst()));
            List<Outcome> outcomes = topics.stream()
                    .flatMap(t -> t.partitions().stream()
                            .filter(TopicsElectLeadersCommand::isLedByAnother)
                            .map(p -> elect(client.partitions(), new TopicPartition(t.name(), p.partition()), p)))
                    .toList();
            show(invocation, outcomes);
            return outcomes.stream().allMatch(o -> o.failure().isEmpty()) ? ExitCode.OK : ExitCode.FAILED;
        }
    }

    private static boolean isLedByAnother(Metadata.Partition partition) {
        return !partition.replicas().isEmpty()
                && !partition.leader().equals(Optional.of(partition.replicas().getFirst()));
    }

    /** One partition's failure does not stop the other elections. */
    private static Outcome elect(Partitions partitions, TopicPartition partition, Metadata.Partition known) {
        BrokerId preferred = known.replicas().getFirst();
        if (!known.available().contains(preferred)) {
            return new Outcome(
                    partition, preferred, "the preferred replica is not in sync"); // a request would only waste time
        }
        try {
            boolean _ = partitions.electLeader(partition);
            return new Outcome(partition, preferred, "");
        } catch (RequestException | OperationTimeoutException e) {
            return new Outcome(partition, preferred, String.valueOf(e.getMessage()));
        }
    }

    private void show(Invocation invocation, List<Outcome> outcomes) {
        if (outcomes.isEmpty() && !output.isJson()) {
            invocation.out().line("all partitions are already led by their preferred replica");
            return;
        }
        output.show(invocation.out(), () -> table(outcomes), () -> json(outcomes));
    }

    private static Table table(List<Outcome> outcomes) {
        Table table = Table.of("TOPIC", "PARTITION", "PREFERRED", "RESULT");
        outcomes.forEach(o -> table.row(
                o.partition().topic(),
                o.partition().partition(),
                o.preferred(),
                o.failure().isEmpty() ? "elected" : o.failure()));
        return table;
    }

    private record OutcomeJson(
            String topic,
            int partition,
            BrokerId preferred,
            @Nullable String failure) {}

    private static List<OutcomeJson> json(List<Outcome> outcomes) {
        return outcomes.stream()
                .map(each -> new OutcomeJson(
                        each.partition().topic(),
                        each.partition().partition(),
                        each.preferred(),
                        each.failure().isEmpty() ? null : each.failure()))
                .toList();
    }
}
