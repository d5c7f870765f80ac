package io.gokafka.cli.command.topics;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.DescribeStatus;
import io.gokafka.api.request.PlannedMove;
import io.gokafka.cli.text.Amounts;
import io.gokafka.cli.text.Table;
import java.time.Duration;
import java.util.List;

/** Reassignments as text and JSON. */
public final class MoveViews {
    private MoveViews() {}

    /** A sentence that summarizes all reassignments in progress. */
    public static String summary(DescribeStatus.Result status) {
        long total =
                status.moves().stream().mapToLong(DescribeStatus.Move::total).sum();
        long seconds = status.secondsLeftToMove().orElse(-1);
        return "Moving " + Amounts.plural(status.moves().size(), "partition") + ": "
                + Amounts.bytes(total - status.bytesLeftToMove()) + " of " + Amounts.bytes(total) + " copied"
                + (seconds < 0 ? "" : ", about " + Amounts.span(Duration.ofSeconds(seconds)) + " left")
                + ". See 'gokafka brokers throttle' for the rate limits.";
    }

    public static String copied(DescribeStatus.Move move) {
        return Amounts.bytes(move.copied()) + " of " + Amounts.bytes(move.total());
    }

    /** Empty if there is no estimate. */
    public static String timeLeft(DescribeStatus.Move move) {
        return move.secondsLeft().isEmpty()
                ? ""
                : Amounts.span(Duration.ofSeconds(move.secondsLeft().getAsLong()));
    }

    static Table table(List<PlannedMove> moves) {
        Table table = Table.of("PARTITION", "FROM", "TO");
        moves.forEach(
                move -> table.row(move.partition(), TopicViews.joined(move.from()), TopicViews.joined(move.to())));
        return table;
    }

    record MoveJson(String topic, int partition, List<BrokerId> from, List<BrokerId> replicas) {}

    static List<MoveJson> json(List<PlannedMove> moves) {
        return moves.stream()
                .map(move ->
                        new MoveJson(move.partition().topic(), move.partition().partition(), move.from(), move.to()))
                .toList();
    }
}
