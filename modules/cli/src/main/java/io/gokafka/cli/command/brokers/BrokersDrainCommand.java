package io.gokafka.cli.command.brokers;

import com.beust.jcommander.Parameter;
import io.gokafka.api.BrokerId;
import io.gokafka.api.BrokerInfo;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.ListReassignments;
import io.gokafka.api.request.Metadata;
import io.gokafka.cli.command.shared.BrokerIds;
import io.gokafka.cli.command.shared.ClientCommand;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.cli.text.Amounts;
import io.gokafka.client.GokafkaClient;
import io.gokafka.common.time.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

@Declaration(
        arguments = "ID",
        summary = "move leadership off a broker for maintenance, or cancel the drain",
        examples = {"gokafka brokers drain node3", "gokafka brokers drain node3 --cancel"},
        details = """
                [Prepares a broker for maintenance](docs/operations/balancing.md#drain-a-broker) and returns once it
                has handed over leadership. A drained broker is exempt from repair, so its partitions are not
                re-replicated however long it is down. It stays drained across restarts until you pass `--cancel`.
                """)
public final class BrokersDrainCommand extends ClientCommand {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    /** The command gives up if no leader moves for this long. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @Parameter(names = "--cancel", order = 1, description = "Cancel the drain and let leadership return to the broker")
    private boolean cancel;

    /**
     * What a broker leads.
     *
     * @param movable the groups that have another voter, including the metadata group
     * @param alone the partitions that have no other replica
     */
    private record Leadership(long movable, long alone) {
        static Leadership by(BrokerId id, Metadata.Result cluster, List<ListReassignments.Reassignment> moves) {
            // A reassignment's new replica cannot lead until it has caught up.
            Set<TopicPartition> movedFromOne = moves.stream()
                    .filter(move -> move.replicas().size() - move.adding().size() == 1)
                    .map(move -> new TopicPartition(move.topic(), move.partition()))
                    .collect(Collectors.toSet());
            boolean isAlive = cluster.brokers().stream()
                    .filter(BrokerInfo::alive)
                    .anyMatch(broker -> broker.id().equals(id));
            long led = 0;
            long alone = 0;
            for (Metadata.Topic topic : cluster.topics()) {
                for (Metadata.Partition partition : topic.partitions()) {
                    if (partition.leader().equals(Optional.of(id))) {
                        boolean isBeingCopied = partition.available().size() == 1
                                && movedFromOne.contains(new TopicPartition(topic.name(), partition.partition()));
                        led++;
                        alone += partition.replicas().size() == 1 || isBeingCopied ? 1 : 0;
                    }
                }
            }
            boolean leadsMetadata = isAlive
                    && cluster.metadataLeader().equals(Optional.of(id))
                    && cluster.metadataVoters().size() > 1;
            return new Leadership(led - alone + (leadsMetadata ? 1 : 0), alone);
        }
    }

    @Override
    public ExitCode run(Invocation invocation) throws InterruptedException {
        BrokerId id = BrokerIds.id(invocation);
        try (GokafkaClient client = connection.connect(invocation)) {
            if (cancel) {
                client.balance().cancelDrain(id);
                output.showLine(
                        invocation.out(), "broker " + id + " is no longer drained", () -> Map.of("undrained", id));
            } else {
                client.balance().drain(id);
                show(invocation, id, awaitHandover(client, id).alone());
            }
        }
        return ExitCode.OK;
    }

    private static Leadership awaitHandover(GokafkaClient client, BrokerId id) throws InterruptedException {
        long fewest = Long.MAX_VALUE;
        Deadline deadline = Deadline.in(TIMEOUT);
        while (true) {
            Leadership led = Leadership.by(
                    id, client.brokers().cluster(), client.partitions().moving());
            if (led.movable() == 0) {
                return led;
            }
            if (led.movable() < fewest) {
                fewest = led.movable();
                deadline = Deadline.in(TIMEOUT);
            } else if (deadline.passed()) {
                throw CliException.failed(
                        "broker " + id + " is drained, but still leads "
                                + Amounts.plural(led.movable(), "partition")
                                + ". Their other replicas are down, drained, unreachable or lagging; check 'gokafka status' before you stop the broker");
            }
            Thread.sleep(POLL_INTERVAL);
        }
    }

    private void show(Invocation invocation, BrokerId id, long alone) {
        output.showLine(
                invocation.out(),
                "drained broker " + id + "; after maintenance, run 'gokafka brokers drain " + id + " --cancel'"
                        + (alone == 0
                                ? ""
                                : "\nIt hosts the only replica of " + Amounts.plural(alone, "partition")
                                        + ", which will be offline while the broker is down."),
                () -> new DrainedJson(id, alone));
    }

    private record DrainedJson(BrokerId drained, long onlyReplicas) {}
}
