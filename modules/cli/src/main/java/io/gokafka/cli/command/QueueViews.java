package io.gokafka.cli.command;

import io.gokafka.api.request.DescribeGroup;
import io.gokafka.api.request.QueueFigures;
import io.gokafka.api.request.QueueSummary;
import io.gokafka.cli.text.Amounts;
import io.gokafka.cli.text.JsonWriter;
import io.gokafka.cli.text.Table;
import io.gokafka.cli.text.Texts;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** Share groups as text and JSON. A figure that is not known is a dash, or null. */
final class QueueViews {
    private static final int MOST_IN_STATUS = 5;
    private static final List<String> FIGURES = List.of("WAITING", "IN FLIGHT", "RETRIED", "DEAD", "OLDEST");

    private QueueViews() {}

    /**
     * One share group.
     *
     * @param deadLetterTopic empty when the group has none, or when its settings may not be read
     * @param now milliseconds since 1970
     */
    record Queue(
            DescribeGroup.Result group, List<QueueFigures> partitions, Optional<String> deadLetterTopic, long now) {
        QueueSummary sums(List<QueueFigures> some) {
            return QueueSummary.of(group.name(), some, now);
        }
    }

    static String text(Queue queue) {
        DescribeGroup.Result group = queue.group();
        long pending = queue.sums(queue.partitions()).deadPending().orElse(0);
        Table table = table("TOPIC", "PARTITION", "START");
        queue.partitions()
                .forEach(each ->
                        row(table, queue.sums(List.of(each)), each.topic(), each.partition(), each.startOffset()));
        return "Group:        " + Texts.printable(group.name()) + "\nType:         " + GroupViews.type(group.type())
                + "\nState:        " + GroupViews.state(group.state()) + "\nMembers:      "
                + group.members().size()
                + "\nDead letters: " + queue.deadLetterTopic().orElse("-")
                + (pending > 0 ? " (" + Amounts.plural(pending, "record") + " not written yet)" : "") + "\n\n"
                + (group.members().isEmpty() ? "" : GroupViews.members(group).render() + "\n")
                + table.render();
    }

    static void json(JsonWriter json, Queue queue) {
        GroupViews.fields(json.object(), queue.group())
                .field("deadLetterTopic", queue.deadLetterTopic().orElse(null));
        fields(json, queue.sums(queue.partitions())).name("partitions").array();
        for (QueueFigures each : queue.partitions()) {
            json.object()
                    .field("topic", each.topic())
                    .field("partition", each.partition())
                    .field("startOffset", each.startOffset());
            fields(json, queue.sums(List.of(each))).endObject();
        }
        json.endArray().endObject();
    }

    /** The queues with the most waiting records, for {@code status}; nothing when there is no queue. */
    static String statusTable(List<QueueSummary> queues) {
        Table table = table("QUEUE");
        queues.stream()
                .sorted(Comparator.comparingLong(queue -> -queue.waiting().orElse(0)))
                .limit(MOST_IN_STATUS)
                .forEach(queue -> row(table, queue, queue.group()));
        int more = queues.size() - MOST_IN_STATUS;
        return queues.isEmpty()
                ? ""
                : "\n" + table.render() + (more > 0 ? "and " + more + " more; see 'gokafka groups list'\n" : "");
    }

    static void json(JsonWriter json, List<QueueSummary> queues) {
        json.array();
        queues.forEach(queue ->
                fields(json.object().field("group", queue.group()), queue).endObject());
        json.endArray();
    }

    private static Table table(String... first) {
        return Table.of(Stream.concat(Stream.of(first), FIGURES.stream()).toArray(String[]::new));
    }

    private static void row(Table table, QueueSummary sums, Object... first) {
        boolean isDone = sums.waiting().orElse(0)
                        + sums.inFlight().orElse(0)
                        + sums.deadPending().orElse(0)
                == 0;
        String oldest = isDone || sums.oldestAgeSeconds().isEmpty()
                ? ""
                : Amounts.span(Duration.ofSeconds(sums.oldestAgeSeconds().getAsLong()));
        Stream<Object> figures =
                Stream.of(cell(sums.waiting()), cell(sums.inFlight()), cell(sums.retried()), cell(sums.dead()), oldest);
        table.row(Stream.concat(Stream.of(first), figures).toArray());
    }

    private static Object cell(OptionalLong figure) {
        return figure.isPresent() ? figure.getAsLong() : "";
    }

    private static JsonWriter fields(JsonWriter json, QueueSummary sums) {
        GroupViews.number(json, "waiting", sums.waiting());
        GroupViews.number(json, "inFlight", sums.inFlight());
        GroupViews.number(json, "retried", sums.retried());
        GroupViews.number(json, "dead", sums.dead());
        GroupViews.number(json, "deadPending", sums.deadPending());
        GroupViews.number(json, "oldestAgeSeconds", sums.oldestAgeSeconds());
        return json;
    }
}
