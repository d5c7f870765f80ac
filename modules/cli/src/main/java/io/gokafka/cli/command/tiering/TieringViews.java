package io.gokafka.cli.command.tiering;

import io.gokafka.api.request.DescribeTiering;
import io.gokafka.api.request.Metadata;
import io.gokafka.cli.text.Amounts;
import io.gokafka.cli.text.JsonWriter;
import io.gokafka.cli.text.Table;
import io.gokafka.cli.text.Texts;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Tiered partitions as tables and JSON. */
public final class TieringViews {
    private TieringViews() {}

    /** One row for each partition. */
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

    /** An array with an object for each partition. */
    public static void json(JsonWriter json, List<DescribeTiering.Partition> partitions) {
        json.array();
        partitions.forEach(each -> json.object()
                .field("topic", each.topic())
                .field("partition", each.partition())
                .field("localStartOffset", each.localStartOffset())
                .field("tieredEndOffset", each.tieredEndOffset())
                .field("localBytes", each.localBytes())
                .field("remoteBytes", each.remoteBytes())
                .field("pendingBytes", each.pendingBytes())
                .field("lagMillis", each.lagMillis())
                .field("problem", each.problem())
                .endObject());
        json.endArray();
    }

    public static boolean isTiered(Metadata.Topic topic) {
        return Boolean.parseBoolean(
                topic.configs().getOrDefault("remote.storage.enable", "").strip());
    }

    /** A line for each problem of a partition, and for each other thing that needs attention. */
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
                .map(line -> Texts.printable("warning: " + line))
                .toList();
    }
}
