package io.gokafka.cli.command.links;

import io.gokafka.api.HostPort;
import io.gokafka.api.request.CheckLink;
import io.gokafka.api.request.CopyStatus;
import io.gokafka.api.request.DescribeLinks;
import io.gokafka.api.request.LinkSummary;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.OutputOptions;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.cli.text.Amounts;
import io.gokafka.cli.text.Table;
import io.gokafka.common.text.TerminalText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/** Links and their plans as text. */
public final class LinkViews {
    private LinkViews() {}

    static String plan(CheckLink.Result plan) {
        Table table = Table.of("TOPIC", "PARTITIONS", "OFFSETS", "SIZE");
        plan.topics()
                .forEach(topic -> table.row(
                        topic.name(),
                        topic.partitions(),
                        Amounts.count(topic.offsets()),
                        topic.bytes().isPresent() ? Amounts.bytes(topic.bytes().getAsLong()) : ""));
        long bytes = plan.topics().stream()
                .mapToLong(topic -> topic.bytes().orElse(0))
                .sum();
        return (plan.topics().isEmpty() ? "" : table.render() + "\n")
                + "To copy: " + Amounts.plural(plan.topics().size(), "topic")
                + (bytes == 0 ? "" : " (" + Amounts.bytes(bytes) + " per replica)")
                + ", offsets for " + Amounts.plural(plan.groups(), "group") + ", "
                + Amounts.plural(plan.queues(), "queue") + ", " + Amounts.plural(plan.schemas(), "schema version")
                + ", "
                + Amounts.plural(plan.acls(), "ACL") + ", " + Amounts.plural(plan.quotas(), "quota") + "."
                + (plan.users().isEmpty()
                        ? ""
                        : "\nPasswords cannot be copied. Create these users on this cluster: "
                                + String.join(", ", plan.users()))
                + section("Notes", plan.notes()) + section("May break applications", plan.differences())
                + section("Unchecked", plan.unchecked())
                + section("Blockers", plan.obstacles());
    }

    /** Such as "3 copies, lag 1,200, 2.0 MB/s, about 12s left". */
    static String summary(LinkSummary link) {
        return (link.isPaused() ? "paused, " : "")
                + Amounts.plural(link.copies(), "read-only topic")
                + (link.promoted() == 0 ? "" : ", " + link.promoted() + " promoted")
                + (link.copies() == 0
                        ? ""
                        : ", lag " + Amounts.count(link.lag()) + ", " + Amounts.bytes(link.bytesPerSecond()) + "/s")
                + (link.secondsLeft().isEmpty()
                        ? ""
                        : ", about "
                                + Amounts.span(
                                        Duration.ofSeconds(link.secondsLeft().getAsLong())) + " left");
    }

    public static String statusLines(List<LinkSummary> links) {
        return links.stream()
                .map(link -> "Link:       " + link.name() + ": " + summary(link) + "\n")
                .collect(Collectors.joining());
    }

    static String text(DescribeLinks.Link link, boolean byPartition) {
        LinkSummary summary = link.summary();
        Table topics = Table.of("TOPIC", "STATE", "PARTITIONS", "LAG");
        Table partitions = Table.of("PARTITION", "STATE", "END OFFSET", "SOURCE END OFFSET", "LAG");
        List<String> notes = new ArrayList<>();
        for (DescribeLinks.Topic topic : link.topics()) {
            topics.row(topic.name(), word(topic.state()), topic.partitionCount(), count(topic.lag()));
            if (!topic.note().isEmpty()) {
                notes.add(topic.name() + ": " + topic.note());
            }
            for (CopyStatus each : topic.partitions()) {
                String name = topic.name() + "-" + each.partition();
                partitions.row(
                        name,
                        word(each.state()),
                        Amounts.count(each.end()),
                        count(each.sourceEnd()),
                        count(each.lag()));
                if (!each.problem().isEmpty()) {
                    notes.add(name + " (" + word(each.state()) + "): " + each.problem());
                }
            }
        }
        return "Link:    " + summary.name() + ", from " + source(summary)
                + "\nState:   " + summary(summary)
                + (link.rateLimit() == 0 ? "" : "\nLimit:   " + Amounts.bytes(link.rateLimit()) + "/s")
                + (summary.offsetsAgeSeconds().isEmpty()
                        ? ""
                        : "\nOffsets: copied "
                                + Amounts.span(Duration.ofSeconds(
                                        summary.offsetsAgeSeconds().getAsLong())) + " ago")
                + "\n\n" + (byPartition ? partitions : topics).render().stripTrailing()
                + section("Notes", notes)
                + section("Not copied", link.notCopied())
                + section("Needs attention", summary.attention());
    }

    static String source(LinkSummary link) {
        return link.source().stream().map(HostPort::toString).collect(Collectors.joining(","));
    }

    /** Prints the result of a command that changed a link. */
    static ExitCode changed(OutputOptions output, Invocation invocation, String verb, String name) {
        output.showLine(invocation.out(), verb + " link " + name, () -> Map.of(verb, name));
        return ExitCode.OK;
    }

    /** Reports what a link does not copy. Uses standard error, so that the output stays parsable. */
    static void reportNotCopied(Invocation invocation, List<String> notes) {
        if (!notes.isEmpty()) {
            invocation.terminal().err().println("Not copied:");
            notes.forEach(note -> invocation.terminal().err().println("- " + TerminalText.printable(note)));
        }
    }

    private static String section(String heading, List<String> lines) {
        return lines.isEmpty() ? "" : "\n\n" + heading + ":\n- " + String.join("\n- ", lines);
    }

    private static String count(OptionalLong count) {
        return count.isPresent() ? Amounts.count(count.getAsLong()) : "";
    }

    static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
