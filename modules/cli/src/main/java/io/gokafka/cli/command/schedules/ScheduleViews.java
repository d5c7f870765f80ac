package io.gokafka.cli.command.schedules;

import io.gokafka.api.request.SchedulePage;
import io.gokafka.cli.text.Amounts;
import io.gokafka.cli.text.Json;
import io.gokafka.cli.text.Table;
import io.gokafka.cli.text.Texts;
import io.gokafka.common.text.TerminalText;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Schedule topics and their waiting records, as text and as JSON. */
final class ScheduleViews {
    private ScheduleViews() {}

    static Table topics(List<TopicSummary> topics) {
        Table table = Table.of("TOPIC", "TARGET", "WAITING", "NEXT DUE", "DELIVERY LAG", "PROBLEM");
        topics.forEach(topic -> table.row(
                topic.name(),
                topic.target(),
                topic.page().map(page -> Amounts.count(page.waiting())).orElse(""),
                topic.nextDue().map(due -> Instant.ofEpochMilli(due).toString()).orElse(""),
                topic.page().map(page -> Amounts.span(page.lateness())).orElse(""),
                String.join("; ", topic.problems())));
        return table;
    }

    record TopicJson(
            String topic,
            String target,
            @Nullable Long waiting,
            @Nullable Long nextDue,
            @Nullable Long latenessMs,
            List<String> problems) {}

    static TopicJson json(TopicSummary topic) {
        return new TopicJson(
                topic.name(),
                topic.target(),
                topic.page().map(SchedulePage::waiting).orElse(null),
                topic.nextDue().orElse(null),
                topic.page().map(page -> page.lateness().toMillis()).orElse(null),
                topic.problems());
    }

    static String records(SchedulePage page) {
        StringBuilder text = new StringBuilder();
        text.append(fact("Target", page.target()))
                .append(fact("Waiting", Amounts.count(page.waiting())))
                .append(fact("Delivery lag", Amounts.span(page.lateness())));
        page.problems().forEach(problem -> text.append(fact("Problem", problem)));
        page.lastRefusals().forEach(rejection -> text.append(fact("Last rejected", rejection)));
        Table table = Table.of("DUE", "KEY", "VALUE BYTES", "PARTITION", "OFFSET");
        page.schedules()
                .forEach(record -> table.row(
                        Instant.ofEpochMilli(record.deliverAt()),
                        key(record.key()),
                        record.valueBytes(),
                        record.partition(),
                        record.offset()));
        return text + "\n" + table.render()
                + (page.hasMore() ? "More records are waiting; use --limit, --from or --key to see them.\n" : "");
    }

    record PageJson(
            String topic,
            String target,
            long waiting,
            long latenessMs,
            List<String> problems,
            List<String> lastRefusals,
            List<Object> schedules,
            boolean hasMore) {}

    private record ScheduleJson(long deliverAt, int valueBytes, int partition, long offset) {}

    static PageJson json(String topic, SchedulePage page) {
        List<Object> schedules = page.schedules().stream()
                .map(each -> Json.merge(
                        keyJson(each.key()),
                        new ScheduleJson(each.deliverAt(), each.valueBytes(), each.partition(), each.offset())))
                .toList();
        return new PageJson(
                topic,
                page.target(),
                page.waiting(),
                page.lateness().toMillis(),
                page.problems(),
                page.lastRefusals(),
                schedules,
                page.hasMore());
    }

    /** Formats a key so that the user can type it back in. */
    static String key(byte[] key) {
        return text(key).orElseGet(() -> Base64.getEncoder().encodeToString(key) + " (Base64)");
    }

    static Map<String, String> keyJson(byte[] key) {
        return text(key)
                .map(text -> Map.of("key", text))
                .orElseGet(() -> Map.of("keyBase64", Base64.getEncoder().encodeToString(key)));
    }

    /** A binary number can be valid UTF-8, but its zero bytes cannot be passed on a command line. */
    private static Optional<String> text(byte[] key) {
        return Texts.utf8(key).filter(text -> TerminalText.printable(text).equals(text));
    }

    private static String fact(String label, String value) {
        return String.format(Locale.ROOT, "%-15s", label + ":") + TerminalText.printable(value) + "\n";
    }
}
