package io.gokafka.cli.command.topics;

import com.beust.jcommander.Parameter;
import io.gokafka.api.BrokerId;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.RequestException;
import io.gokafka.cli.command.shared.ClientCommand;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.MajorityHint;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.cli.text.Table;
import io.gokafka.client.GokafkaClient;
import io.gokafka.client.OperationTimeoutException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

@Declaration(
        arguments = "NAME",
        summary = "run an unclean leader election after permanently losing most replicas",
        examples = {
            "gokafka topics recover orders",
            "gokafka topics recover orders --accept-loss # loses records that were only on the lost replicas"
        },
        details = """
                Use this only for partitions that have **permanently** lost a majority of their replicas. If brokers
                are just down or unreachable, start or reconnect them instead.

                The surviving replica with the most up-to-date log becomes the leader. Without `--accept-loss`, this
                happens only if that replica provably has every acknowledged record, as is the case with two replicas.
                With `--accept-loss`, records that existed only on the lost replicas are lost.

                A partition is skipped if it has a leader, can elect one, or has a replica that is not responding even
                though its broker is up. Brokers that cannot reach a majority of the cluster take no action; if that
                majority is permanently lost, see [`storage recover`](#storage-recover).

                Afterward, run `brokers remove` for each lost broker to re-replicate its partitions. If a lost broker
                comes back instead, its replicas follow the new leader, and their extra records are
                [quarantined](docs/incidents/refused-disk.md#quarantined-data).
                """)
public final class TopicsRecoverCommand extends ClientCommand {
    @Parameter(
            names = "--accept-loss",
            order = 1,
            description = "Accept the loss of records missing from the best surviving replica")
    private boolean acceptLoss;

    /**
     * The outcome for one partition.
     *
     * @param partition the partition
     * @param failure why it still has no leader; empty if it has one
     */
    private record Outcome(TopicPartition partition, String failure) {}

    @Override
    public ExitCode run(Invocation invocation) {
        String name = TopicOptions.name(invocation);
        try (GokafkaClient client = connection.connect(invocation)) {
            MajorityHint.of(client.brokers().cluster()).ifPresent(why -> {
                throw new RequestException(ErrorCode.NO_LEADER, "nothing was changed: " + why);
            });
            List<Outcome> outcomes = client.topics().describe(name).partitions().stream()
                    .flatMap(partition -> recover(client, new TopicPartition(name, partition.partition())).stream())
                    .toList();
            if (outcomes.isEmpty() && !output.isJson()) {
                invocation.out().line("every partition of " + name + " has a leader; nothing to recover");
                return ExitCode.OK;
            }
            Metadata.Topic now = client.topics().describe(name);
            output.show(invocation.out(), () -> table(outcomes, now), () -> json(outcomes, now));
            if (!output.isJson()) {
                client.brokers().cluster().brokers().stream()
                        .filter(broker -> !broker.alive())
                        .forEach(lost -> invocation.out().line(nextFor(lost.id())));
            }
            boolean allRecovered = outcomes.stream().allMatch(o -> o.failure().isEmpty());
            if (!allRecovered && !acceptLoss) {
                checkSomeReplicaRuns(client, outcomes, now);
                throw CliException.usage("skipped partitions that could lose acknowledged records. "
                        + "If the brokers are only down, start them and the partitions will elect leaders automatically. "
                        + "If they are permanently lost, pass --accept-loss");
            }
            return allRecovered ? ExitCode.OK : ExitCode.FAILED;
        }
    }

    /** Accepting data loss does not help partitions whose brokers are all down. */
    private static void checkSomeReplicaRuns(GokafkaClient client, List<Outcome> outcomes, Metadata.Topic topic) {
        Set<BrokerId> running = client.brokers().cluster().brokers().stream()
                .filter(broker -> broker.alive())
                .map(broker -> broker.id())
                .collect(Collectors.toSet());
        if (outcomes.stream()
                .filter(outcome -> !outcome.failure().isEmpty())
                .flatMap(outcome -> topic.partitions().get(outcome.partition().partition()).replicas().stream())
                .noneMatch(running::contains)) {
            throw CliException.usage("no running broker has a replica of the offline partitions. Start their brokers."
                    + " If the disks are lost, delete the topic, then restore it from a backup or re-create it");
        }
    }

    /** Until the lost broker is removed, its partitions wait for it rather than re-replicate. */
    private static String nextFor(BrokerId lost) {
        return "broker " + lost
                + " is down; if it is permanently lost, re-replicate its partitions with: gokafka brokers remove "
                + lost;
    }

    /** Empty if the partition has a leader, which its brokers know better than the metadata. One failure does not stop the others. */
    private Optional<Outcome> recover(GokafkaClient client, TopicPartition partition) {
        try {
            return (acceptLoss
                            ? client.partitions().electUncleanLeader(partition)
                            : client.partitions().electLeaderWithoutLoss(partition))
                    ? Optional.of(new Outcome(partition, ""))
                    : Optional.empty();
        } catch (RequestException | OperationTimeoutException e) {
            if (e instanceof RequestException rejection && rejection.code() == ErrorCode.UNSUPPORTED && !acceptLoss) {
                throw rejection;
            }
            return Optional.of(new Outcome(partition, String.valueOf(e.getMessage())));
        }
    }

    private static Optional<BrokerId> leader(Outcome outcome, Metadata.Topic now) {
        return now.partitions().get(outcome.partition().partition()).leader();
    }

    private static Table table(List<Outcome> outcomes, Metadata.Topic now) {
        Table table = Table.of("TOPIC", "PARTITION", "LEADER", "RESULT");
        outcomes.forEach(o -> table.row(
                o.partition().topic(),
                o.partition().partition(),
                leader(o, now).map(BrokerId::value).orElse("-"),
                o.failure().isEmpty() ? "recovered" : o.failure()));
        return table;
    }

    private record OutcomeJson(
            String topic,
            int partition,
            @Nullable BrokerId leader,
            @Nullable String failure) {}

    private static List<OutcomeJson> json(List<Outcome> outcomes, Metadata.Topic now) {
        return outcomes.stream()
                .map(each -> new OutcomeJson(
                        each.partition().topic(),
                        each.partition().partition(),
                        leader(each, now).orElse(null),
                        each.failure().isEmpty() ? null : each.failure()))
                .toList();
    }
}
