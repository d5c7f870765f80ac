package io.gokafka.cli.command.topics;

import io.gokafka.api.BrokerId;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.DescribeStatus;
import io.gokafka.api.request.ListReassignments.Reassignment;
import io.gokafka.api.request.RequestException;
import io.gokafka.cli.command.shared.ClientCommand;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.cli.text.Table;
import io.gokafka.client.GokafkaClient;
import io.gokafka.client.OperationTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;

@Declaration(summary = "list reassignments in progress", examples = "gokafka topics moves", details = """
                Shows the replicas being added and removed, the bytes copied and the time remaining. Fails if there is
                no metadata leader.
                """)
public final class TopicsMovesCommand extends ClientCommand {
    @Override
    public ExitCode run(Invocation invocation) {
        invocation.plain().end();
        try (GokafkaClient client = connection.connect(invocation)) {
            List<Reassignment> moves = client.partitions().moving();
            Optional<DescribeStatus.Result> status = moves.isEmpty() ? Optional.empty() : statusWithMoves(client);
            Map<TopicPartition, DescribeStatus.Move> progress = status.stream()
                    .flatMap(found -> found.moves().stream())
                    .collect(Collectors.toMap(DescribeStatus.Move::partition, move -> move));
            output.show(
                    invocation.out(),
                    () -> table(moves, progress),
                    () -> moves.stream()
                            .map(move -> json(move, find(progress, move)))
                            .toList());
            if (!output.isJson() && status.isPresent()) {
                invocation.out().flush();
                invocation.err().println(MoveViews.summary(status.get()));
            }
        }
        return ExitCode.OK;
    }

    /** Progress is optional: the list is still correct if the status is denied or times out. */
    private static Optional<DescribeStatus.Result> statusWithMoves(GokafkaClient client) {
        try {
            return Optional.of(client.brokers().status())
                    .filter(status -> !status.moves().isEmpty());
        } catch (RequestException | OperationTimeoutException _) {
            return Optional.empty();
        }
    }

    private static Table table(List<Reassignment> moves, Map<TopicPartition, DescribeStatus.Move> progress) {
        Table table = progress.isEmpty()
                ? Table.of("TOPIC", "PARTITION", "REPLICAS", "ADDING", "REMOVING")
                : Table.of("TOPIC", "PARTITION", "REPLICAS", "ADDING", "REMOVING", "COPIED", "TIME LEFT");
        for (Reassignment move : moves) {
            List<Object> cells = new ArrayList<>(List.of(
                    move.topic(),
                    move.partition(),
                    TopicViews.joined(move.replicas()),
                    TopicViews.joined(move.adding()),
                    TopicViews.joined(move.removing())));
            if (!progress.isEmpty()) {
                cells.add(find(progress, move).map(MoveViews::copied).orElse(""));
                cells.add(find(progress, move).map(MoveViews::timeLeft).orElse(""));
            }
            table.row(cells.toArray());
        }
        return table;
    }

    private record ReassignmentJson(
            String topic,
            int partition,
            List<BrokerId> replicas,
            List<BrokerId> adding,
            List<BrokerId> removing,
            Optional<Long> copied,
            Optional<Long> total,
            OptionalLong secondsLeft) {}

    private static ReassignmentJson json(Reassignment move, Optional<DescribeStatus.Move> progress) {
        return new ReassignmentJson(
                move.topic(),
                move.partition(),
                move.replicas(),
                move.adding(),
                move.removing(),
                progress.map(DescribeStatus.Move::copied),
                progress.map(DescribeStatus.Move::total),
                progress.map(DescribeStatus.Move::secondsLeft).orElse(OptionalLong.empty()));
    }

    private static Optional<DescribeStatus.Move> find(
            Map<TopicPartition, DescribeStatus.Move> progress, Reassignment move) {
        return Optional.ofNullable(progress.get(new TopicPartition(move.topic(), move.partition())));
    }
}
