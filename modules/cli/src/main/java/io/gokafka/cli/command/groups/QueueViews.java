package io.gokafka.cli.command.groups;

import io.gokafka.api.request.DescribeGroup;
import io.gokafka.api.request.QueueFigures;
import io.gokafka.api.request.QueueSummary;
import io.gokafka.cli.text.Amounts;
import io.gokafka.cli.text.Table;
import io.gokafka.common.text.TerminalText;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Share groups as text. An unknown statistic is shown as a dash. */
public final class QueueViews {
    private static final int MAX_IN_STATUS = 5;
    private static final List<String> FIGURES = List.of("WAITING", "IN FLIGHT", "RETRIED", "DEAD", "OLDEST");

    private static final List<String> ALL_FIGURES =
            List.of("WAITING", "DELAYED", "IN FLIGHT", "RETRIED", "DEAD", "DROPPED", "EXPIRED", "OLDEST");

    private QueueViews() {}

    /**
     * One share group.
     *
     * @param deadLetterTopic empty if the group has none, or the user may not read its settings
     * @param now epoch milliseconds
     * @param blockingKeys the keys that could be read, by partition
     */
    public record Queue(
            DescribeGroup.Result group,
            List<QueueFigures> partitions,
            Optional<String> deadLetterTopic,
            long now,
            Map<QueueFigures, BlockingKey> blockingKeys) {
        boolean isOrderedByKey() {
            return partitions.stream().anyMatch(QueueFigures::orderedByKey);
        }

        Optional<BlockingKey> blockingKey(QueueFigures partition) {
            return Optional.ofNullable(blockingKeys.get(partition));
        }

        QueueSummary sums(List<QueueFigures> some) {
            return QueueSummary.of(group.name(), some, now);
        }
    }

    static String text(Queue queue) {
        DescribeGroup.Result group = queue.group();

        Table table = table("TOPIC", "PARTITION", "START OFFSET");
        queue.partitions()
                .forEach(each ->
                        row(table, queue.sums(List.of(each)), each.topic(), each.partition(), each.startOffset()));
        return "Group:        " + TerminalText.printable(group.name()) + "\nType:         "
                + GroupViews.type(group.type())
                + "\nState:        " + GroupViews.state(group.state()) + "\nMembers:      "
                + group.members().size() + KeyWaitViews.heading(queue)
                + deadLetters(queue)
                + (group.members().isEmpty() ? "" : GroupViews.members(group).render() + "\n")
                + table.render() + losses(List.of(queue.sums(queue.partitions())));
    }

    /** For {@code queues describe}. */
    public static String details(Queue queue) {
        Table table = wideTable("TOPIC", "PARTITION");
        queue.partitions().forEach(each -> wideRow(table, queue.sums(List.of(each)), each.topic(), each.partition()));
        if (queue.partitions().size() > 1) {
            wideRow(table, queue.sums(queue.partitions()), "(all)", "");
        }
        return "Queue:        " + TerminalText.printable(queue.group().name()) + "\nMembers:      "
                + queue.group().members().size() + KeyWaitViews.heading(queue) + deadLetters(queue) + table.render()
                + KeyWaitViews.lines(queue)
                + losses(List.of(queue.sums(queue.partitions())));
    }

    /** For {@code queues list}. */
    public static Table list(List<Queue> queues) {
        Table table = wideTable("QUEUE", "TOPICS", "MEMBERS");
        queues.forEach(queue -> wideRow(
                table,
                queue.sums(queue.partitions()),
                queue.group().name(),
                queue.partitions().stream().map(QueueFigures::topic).distinct().collect(Collectors.joining(",")),
                queue.group().members().size()));
        return table;
    }

    private static String deadLetters(Queue queue) {
        long pending = queue.sums(queue.partitions()).deadPending().orElse(0);
        return "\nDead letters: " + queue.deadLetterTopic().orElse("-")
                + (pending > 0 ? " (" + Amounts.plural(pending, "record") + " pending)" : "") + "\n\n";
    }

    /** A line for each of the first few queues that lost jobs without dead-lettering them. */
    private static String losses(List<QueueSummary> queues) {
        List<String> lines = queues.stream()
                .filter(queue -> queue.dropped().orElse(0) + queue.expired().orElse(0) > 0)
                .map(queue -> "Queue " + TerminalText.printable(queue.group()) + " has lost jobs: "
                        + queue.dropped().orElse(0) + " dropped without being dead-lettered, "
                        + queue.expired().orElse(0) + " expired before completion.\n")
                .toList();
        int more = lines.size() - MAX_IN_STATUS;
        return lines.isEmpty()
                ? ""
                : lines.stream().limit(MAX_IN_STATUS).collect(Collectors.joining("", "\n", andMore(more)));
    }

    private static String andMore(int queues) {
        return queues > 0 ? "and " + queues + " more; see 'gokafka queues list'\n" : "";
    }

    /** The queues with the most waiting records, for {@code status}; empty if there are no queues. */
    public static String statusTable(List<QueueSummary> queues) {
        Table table = table("QUEUE");
        queues.stream()
                .sorted(Comparator.comparingLong(queue -> -queue.waiting().orElse(0)))
                .limit(MAX_IN_STATUS)
                .forEach(queue -> row(table, queue, queue.group()));
        int more = queues.size() - MAX_IN_STATUS;
        return queues.isEmpty() ? "" : "\n" + table.render() + andMore(more) + losses(queues);
    }

    private static Table table(String... first) {
        return Table.of(Stream.concat(Stream.of(first), FIGURES.stream()).toArray(String[]::new));
    }

    private static Table wideTable(String... first) {
        return Table.of(Stream.concat(Stream.of(first), ALL_FIGURES.stream()).toArray(String[]::new));
    }

    private static void wideRow(Table table, QueueSummary sums, Object... first) {
        Stream<Object> stats = Stream.of(
                cell(sums.waiting()),
                cell(sums.delayed()),
                cell(sums.inFlight()),
                cell(sums.retried()),
                cell(sums.dead()),
                cell(sums.dropped()),
                cell(sums.expired()),
                oldest(sums));
        table.row(Stream.concat(Stream.of(first), stats).toArray());
    }

    private static String oldest(QueueSummary sums) {
        boolean isDone = sums.waiting().orElse(0)
                        + sums.inFlight().orElse(0)
                        + sums.deadPending().orElse(0)
                == 0;
        return isDone || sums.oldestAgeSeconds().isEmpty()
                ? ""
                : Amounts.span(Duration.ofSeconds(sums.oldestAgeSeconds().getAsLong()));
    }

    private static void row(Table table, QueueSummary sums, Object... first) {
        Stream<Object> stats = Stream.of(
                cell(sums.waiting()), cell(sums.inFlight()), cell(sums.retried()), cell(sums.dead()), oldest(sums));
        table.row(Stream.concat(Stream.of(first), stats).toArray());
    }

    private static Object cell(OptionalLong figure) {
        return figure.isPresent() ? figure.getAsLong() : "";
    }
}
