package io.gokafka.cli.command.tiering;

import io.gokafka.api.request.DescribeTiering;
import io.gokafka.api.request.Metadata;
import io.gokafka.cli.text.Amounts;
import io.gokafka.cli.text.Table;
import io.gokafka.common.text.TerminalText;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Tiered partitions as tables and JSON. */
public final class TieringViews {
    private TieringViews() {}

    /** One row per partition. */
    public static Table table(List<DescribeTiering.Partition> partitions) {
        Table table = Table.of(
                "TOPIC",
                "PARTITION",
                "LOCAL START OFFSET",
                "TIERED END OFFSET",
                "LOCAL",
                "REMOTE",
                "NOT UPLOADED",
                "UPLOAD LAG");
        partitions.forEach(each -> table.row(
                each.topic(),
                each.partition(),
                each.localStartOffset(),
                each.tieredEndOffset(),
                Amounts.bytes(each.localBytes()),
                Amounts.bytes(each.remoteBytes()),
                Amounts.bytes(each.pendingBytes()),
                Amounts.span(Duration.ofMillis(each.lagMillis()))));
        return table;
    }

    /** A tiered partition in JSON. */
    public record PartitionJson(
            String topic,
            int partition,
            long localStartOffset,
            long tieredEndOffset,
            long localBytes,
            long remoteBytes,
            long pendingBytes,
            long lagMillis,
            String problem) {}

    public static List<PartitionJson> json(List<DescribeTiering.Partition> partitions) {
        return partitions.stream()
                .map(each -> new PartitionJson(
                        each.topic(),
                        each.partition(),
                        each.localStartOffset(),
                        each.tieredEndOffset(),
                        each.localBytes(),
                        each.remoteBytes(),
                        each.pendingBytes(),
                        each.lagMillis(),
                        each.problem()))
                .toList();
    }

    public static boolean isTiered(Metadata.Topic topic) {
        return Boolean.parseBoolean(
                topic.configs().getOrDefault("remote.storage.enable", "").strip());
    }

    /** One line for each partition's problem, and for anything else that needs attention. */
    public static List<String> warnings(DescribeTiering.Result state) {
        List<DescribeTiering.Partition> failing = state.partitions().stream()
                .filter(each -> !each.problem().isEmpty())
                .toList();
        return Stream.concat(
                        failing.stream()
                                .map(each ->
                                        "partition " + each.topic() + "-" + each.partition() + ": " + each.problem()),
                        state.attention().stream()
                                .filter(sentence ->
                                        failing.stream().noneMatch(each -> sentence.contains(each.problem()))))
                .map(line -> TerminalText.printable("warning: " + line))
                .toList();
    }
}
