package io.gokafka.cli.command.topics;

import io.gokafka.api.request.DescribeConfig;
import io.gokafka.api.request.DescribeTiering;
import io.gokafka.api.request.ListReassignments.Reassignment;
import io.gokafka.api.request.Metadata;
import io.gokafka.cli.text.Table;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Topics as text. */
public final class TopicViews {
    private TopicViews() {}

    /**
     * A partition's offsets, which take a request each. Empty while it has no leader.
     *
     * @param first the log start offset
     * @param end the log end offset
     */
    record Offsets(OptionalLong first, OptionalLong end) {
        static final Offsets UNKNOWN = new Offsets(OptionalLong.empty(), OptionalLong.empty());
    }

    /**
     * Everything that {@code topics describe} shows.
     *
     * @param topic the topic
     * @param offsets in partition order
     * @param settings all its settings
     * @param moves the reassignments in progress, by partition
     * @param tiering has no partitions unless the topic is tiered
     */
    record Description(
            Metadata.Topic topic,
            List<Offsets> offsets,
            List<DescribeConfig.Entry> settings,
            Map<Integer, Reassignment> moves,
            DescribeTiering.Result tiering) {
        /** The replicas being added to and removed from a partition, such as {@code +node3 -node1}. */
        String moving(int partition) {
            Reassignment move = moves.get(partition);
            return move == null
                    ? ""
                    : Stream.concat(
                                    move.adding().stream().map(id -> "+" + id),
                                    move.removing().stream().map(id -> "-" + id))
                            .collect(Collectors.joining(" "));
        }
    }

    static Table table(List<Metadata.Topic> topics) {
        Table table = Table.of("TOPIC", "PARTITIONS", "REPLICATION", "OFFLINE");
        topics.forEach(t -> table.row(
                t.name(),
                t.partitions().size(),
                t.lowestFactor() == 0 && isComplete(t) ? (Object) t.replicationFactor() : factor(t),
                t.partitions().stream().filter(p -> p.leader().isEmpty()).count()));
        return table;
    }

    /** The replication factor, such as {@code 3}, {@code 1 to 3 (uneven)} or {@code 1 (grows to 3 as brokers join)}. */
    public static String factor(Metadata.Topic topic) {
        if (topic.lowestFactor() > 0) {
            return topic.lowestFactor() + " to " + topic.replicationFactor() + " (uneven)";
        }
        return isComplete(topic)
                ? Integer.toString(topic.replicationFactor())
                : topic.partitions().getFirst().replicas().size() + " (grows to " + topic.replicationFactor()
                        + " as brokers join)";
    }

    /** A topic with the default replication factor has fewer replicas while the cluster has too few brokers. */
    private static boolean isComplete(Metadata.Topic topic) {
        return topic.partitions().isEmpty()
                || topic.partitions().getFirst().replicas().size() >= topic.replicationFactor();
    }

    static Table partitions(Description description) {
        Table table =
                Table.of("PARTITION", "LEADER", "EPOCH", "REPLICAS", "ISR", "MOVING", "START OFFSET", "END OFFSET");
        description.topic().partitions().forEach(p -> {
            Offsets known = description.offsets().get(p.partition());
            table.row(
                    p.partition(),
                    p.leader().map(Object::toString).orElse(""),
                    p.term(),
                    joined(p.replicas()),
                    joined(p.available()),
                    description.moving(p.partition()),
                    text(known.first()),
                    text(known.end()));
        });
        return table;
    }

    private static String text(OptionalLong offset) {
        return offset.isPresent() ? Long.toString(offset.getAsLong()) : "";
    }

    public static String joined(List<?> values) {
        return values.stream().map(Object::toString).collect(Collectors.joining(","));
    }
}
