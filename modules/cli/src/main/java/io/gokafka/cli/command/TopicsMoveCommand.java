package io.gokafka.cli.command;

import com.beust.jcommander.Parameter;
import com.beust.jcommander.ParametersDelegate;
import io.gokafka.api.BrokerId;
import io.gokafka.api.Racks;
import io.gokafka.api.TopicPartition;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.cli.io.Terminal;
import io.gokafka.client.GokafkaClient;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Moves a partition to other brokers, or gives up a move. */
final class TopicsMoveCommand implements Command {
    @Parameter(names = "--partition", order = 1, placeholder = "N", description = "The partition, from 0 (required)")
    private @Nullable Integer partition;

    @Parameter(
            names = "--to",
            order = 2,
            placeholder = "ID[,ID...]",
            description = "The new replicas, the preferred leader first")
    private @Nullable String to;

    @Parameter(names = "--cancel", order = 3, description = "Cancel the reassignment in progress")
    private boolean cancel;

    @Parameter(names = "--wait", order = 4, description = "Show the progress until the reassignment has ended")
    private boolean waits;

    @Parameter(names = "--force", order = 5, description = "Reassign even into fewer racks than possible")
    private boolean force;

    @ParametersDelegate
    private final ConnectionOptions connection = new ConnectionOptions();

    @ParametersDelegate
    private final OutputOptions output = new OutputOptions();

    @Override
    public ExitCode run(Invocation invocation) throws InterruptedException {
        TopicPartition where = TopicOptions.partition(invocation, partition);
        if ((to == null) != cancel) {
            throw CliException.usage(
                    to == null
                            ? "--to is missing; write --to ID[,ID...], or --cancel"
                            : "--to and --cancel exclude each other");
        }
        List<BrokerId> replicas = to == null ? List.of() : BrokerViews.ids("--to", to);
        try (GokafkaClient client = connection.connect(invocation)) {
            if (cancel) {
                client.partitions().stopMoving(where);
            } else {
                checkRacks(client, replicas);
                client.partitions().move(where, replicas);
                if (waits) {
                    awaitEnd(client, where, replicas, invocation.terminal());
                }
            }
        }
        output.showLine(
                invocation.out(),
                cancel
                        ? "gave up the move of " + where
                        : waits
                                ? "moved " + where + " to " + to
                                : "moving " + where + " to " + to + "; see 'gokafka topics moves'",
                json -> json.object()
                        .field("topic", where.topic())
                        .field("partition", where.partition())
                        .strings("replicas", replicas)
                        .endObject());
        return ExitCode.OK;
    }

    private void checkRacks(GokafkaClient client, List<BrokerId> replicas) {
        new Racks(client.brokers().list()).problem(replicas).filter(_ -> !force).ifPresent(problem -> {
            throw CliException.failed("after this move " + problem + "; choose other brokers, or add --force");
        });
    }

    private static void awaitEnd(GokafkaClient client, TopicPartition where, List<BrokerId> replicas, Terminal terminal)
            throws InterruptedException {
        try (MoveProgress _ = new MoveProgress(client, terminal, where::equals)) {
            do {
                Thread.sleep(Duration.ofMillis(500));
            } while (client.partitions().moving().stream()
                    .anyMatch(move -> where.equals(new TopicPartition(move.topic(), move.partition()))));
        }
        List<BrokerId> now = client.topics()
                .describe(where.topic())
                .partitions()
                .get(where.partition())
                .replicas();
        if (!Set.copyOf(now).equals(Set.copyOf(replicas))) {
            throw CliException.failed(
                    "the move was given up or changed meanwhile: " + where + " is on " + TopicViews.joined(now));
        }
    }
}
