package io.gokafka.cli.command;

import com.beust.jcommander.Parameter;
import com.beust.jcommander.ParametersDelegate;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.CopyStatus;
import io.gokafka.api.request.DescribeLinks;
import io.gokafka.api.request.VerifyCopy;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.cli.text.Amounts;
import io.gokafka.cli.text.JsonWriter;
import io.gokafka.cli.text.Table;
import io.gokafka.cli.text.Texts;
import io.gokafka.client.GokafkaClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Compares copies with their source. Fails at a difference, at a stopped partition, and at a topic that is not copied. */
final class LinksVerifyCommand implements Command {
    @Parameter(
            names = "--topics",
            order = 1,
            placeholder = "PATTERNS",
            description = "Topics to compare (default: all copies)")
    private String topics = "*";

    @ParametersDelegate
    private final ConnectionOptions connection = new ConnectionOptions();

    @ParametersDelegate
    private final OutputOptions output = new OutputOptions();

    @Override
    public ExitCode run(Invocation invocation) {
        String name = LinkOptions.name(invocation);
        Predicate<String> wanted = LinkOptions.matching(topics);
        List<String> problems = new ArrayList<>();
        Map<TopicPartition, VerifyCopy.Result> results = new TreeMap<>();
        try (GokafkaClient client = connection.connect(invocation)) {
            for (DescribeLinks.Topic topic : client.links().describe(name).topics()) {
                if (topic.state() != DescribeLinks.State.PROMOTED && wanted.test(topic.name())) {
                    problems.addAll(problems(topic));
                    IntStream.range(0, topic.partitionCount())
                            .mapToObj(p -> new TopicPartition(topic.name(), p))
                            .forEach(partition ->
                                    results.put(partition, client.links().verify(partition)));
                }
            }
        }
        problems.forEach(problem -> invocation.terminal().err().println("gokafka: " + Texts.printable(problem)));
        if (results.isEmpty()) {
            throw CliException.failed("link '" + name + "' has no read-only topic that matches '" + topics + "'");
        }
        output.show(invocation.out(), () -> table(results), json -> json(json, results));
        boolean isEqual =
                results.values().stream().allMatch(each -> each.difference().isEmpty());
        return isEqual && problems.isEmpty() ? ExitCode.OK : ExitCode.FAILED;
    }

    /** What a comparison of the copied records cannot show. */
    private static List<String> problems(DescribeLinks.Topic topic) {
        if (topic.state() == DescribeLinks.State.NOT_COPIED) {
            return List.of("topic " + topic.name() + " is not copied: " + topic.note());
        }
        return topic.partitions().stream()
                .filter(each -> each.state() == CopyStatus.State.STOPPED)
                .map(each -> "partition " + new TopicPartition(topic.name(), each.partition()) + " has stopped: "
                        + each.problem())
                .toList();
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

    private static void json(JsonWriter json, Map<TopicPartition, VerifyCopy.Result> results) {
        json.array();
        results.forEach((partition, each) -> json.object()
                .field("topic", partition.topic())
                .field("partition", partition.partition())
                .field("upTo", each.next())
                .field("batches", each.batches())
                .field("bytes", each.bytes())
                .field("compactedRecords", each.compactedRecords())
                .field("difference", each.difference().orElse(null))
                .endObject());
        json.endArray();
    }
}
