package io.gokafka.cli.command.links;

import com.beust.jcommander.Parameter;
import com.beust.jcommander.ParametersDelegate;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.CopyStatus;
import io.gokafka.api.request.DescribeLinks;
import io.gokafka.api.request.VerifyCopy;
import io.gokafka.api.request.VerifyLink;
import io.gokafka.cli.command.shared.Command;
import io.gokafka.cli.command.shared.ConnectionOptions;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.OutputOptions;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.cli.text.Amounts;
import io.gokafka.cli.text.Table;
import io.gokafka.client.GokafkaClient;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Compares a link's topics and state with the source. Fails unless this cluster has everything that the source had when the command
 * started.
 */
@Declaration(
        arguments = "NAME",
        summary = "compare mirror topics' offsets and checksums with the source",
        examples = "gokafka links verify old",
        details = """
                Compares records, groups, queues and schemas with the source. Exits with 0 if nothing is missing.
                """)
public final class LinksVerifyCommand implements Command {
    @Parameter(
            names = "--topics",
            order = 1,
            placeholder = "PATTERNS",
            description = "Topics to compare (default: all mirror topics)")
    private String topics = "*";

    @Parameter(
            names = "--deadline",
            order = 2,
            placeholder = "TIME",
            description = "How long to wait for records that have not been copied yet (default: 1m)")
    private String deadline = "1m";

    @ParametersDelegate
    private final ConnectionOptions connection = new ConnectionOptions();

    @ParametersDelegate
    private final OutputOptions output = new OutputOptions();

    @Override
    public ExitCode run(Invocation invocation) throws InterruptedException {
        String name = LinkOptions.name(invocation);
        if (LinkOptions.list(topics).isEmpty()) {
            throw CliException.usage(
                    "specify the topics to compare, such as --topics 'orders*', or --topics '*' for all");
        }
        LinkWait wait = new LinkWait(invocation, LinkOptions.deadline(deadline));
        List<String> problems = new ArrayList<>();
        Map<TopicPartition, VerifyCopy.Result> results = new TreeMap<>();
        VerifyLink.Result state;
        try (GokafkaClient client = connection.connect(invocation, LinkOptions.TIMEOUT)) {
            state = client.links().verify(name, LinkOptions.list(topics));
            problems.addAll(state.missing());
            DescribeLinks.Link link = wait.until(
                    () -> client.links().describe(name),
                    now -> now.summary().isPaused() ? List.of() : behind(state, now, false));
            problems.addAll(behind(state, link, true));
            for (VerifyLink.End end : state.ends()) {
                TopicPartition partition = new TopicPartition(end.topic(), end.partition());
                results.put(partition, client.links().verify(partition));
            }
        }
        problems.forEach(problem -> wait.tell("gokafka: " + problem));
        if (results.isEmpty() && state.promoted() == 0) {
            throw CliException.failed("link '" + name + "' has no topics to compare that match '" + topics + "'");
        }
        output.showLine(
                invocation.out(),
                text(results, state),
                () -> results.entrySet().stream()
                        .map(each -> json(each.getKey(), each.getValue()))
                        .toList());
        LinkViews.reportNotCopied(invocation, state.notes());
        boolean isEqual =
                results.values().stream().allMatch(each -> each.difference().isEmpty());
        return isEqual && problems.isEmpty() ? ExitCode.OK : ExitCode.FAILED;
    }

    /** The partitions that are behind the source. A stopped partition is reported rather than waited for. */
    private static List<String> behind(VerifyLink.Result state, DescribeLinks.Link link, boolean withStopped) {
        Map<TopicPartition, CopyStatus> statuses = new HashMap<>();
        Set<String> promoted = new HashSet<>();
        for (DescribeLinks.Topic topic : link.topics()) {
            topic.partitions().forEach(each -> statuses.put(new TopicPartition(topic.name(), each.partition()), each));
            if (topic.state() == DescribeLinks.State.PROMOTED) {
                promoted.add(topic.name());
            }
        }
        List<String> lines = new ArrayList<>();
        for (VerifyLink.End end : state.ends()) {
            TopicPartition partition = new TopicPartition(end.topic(), end.partition());
            CopyStatus status = statuses.get(partition);
            if (status == null) {
                if (!promoted.contains(end.topic())) {
                    lines.add("partition " + partition + " has no leader in this cluster");
                }
            } else if (status.state() == CopyStatus.State.STOPPED) {
                if (withStopped) {
                    lines.add("partition " + partition + " has stopped: " + status.problem());
                }
            } else if (status.end() < end.offset()) {
                lines.add("partition " + partition + " is missing "
                        + Amounts.plural(end.offset() - status.end(), "offset") + " from the source"
                        + (status.problem().isEmpty() ? "" : ": " + status.problem()));
            }
        }
        return lines;
    }

    private static String text(Map<TopicPartition, VerifyCopy.Result> results, VerifyLink.Result state) {
        List<String> compared = new ArrayList<>(state.compared());
        if (state.promoted() > 0) {
            compared.add("the end offsets of " + Amounts.plural(state.promoted(), "promoted topic"));
        }
        return ((results.isEmpty() ? "" : table(results).render() + "\n")
                        + (compared.isEmpty() ? "" : "Compared: " + String.join(", ", compared) + "."))
                .stripTrailing();
    }

    private static Table table(Map<TopicPartition, VerifyCopy.Result> results) {
        Table table = Table.of("PARTITION", "UP TO OFFSET", "BATCHES", "SIZE", "COMPACTED", "RESULT");
        results.forEach((partition, each) -> table.row(
                partition,
                Amounts.count(each.next()),
                Amounts.count(each.batches()),
                Amounts.bytes(each.bytes()),
                Amounts.count(each.compactedRecords()),
                each.difference().orElse("equal")));
        return table;
    }

    private record PartitionJson(
            String topic,
            int partition,
            long upTo,
            long batches,
            long bytes,
            long compactedRecords,
            @Nullable String difference) {}

    private static PartitionJson json(TopicPartition partition, VerifyCopy.Result result) {
        return new PartitionJson(
                partition.topic(),
                partition.partition(),
                result.next(),
                result.batches(),
                result.bytes(),
                result.compactedRecords(),
                result.difference().orElse(null));
    }
}
