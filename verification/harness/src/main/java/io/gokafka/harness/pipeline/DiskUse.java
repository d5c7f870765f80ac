package io.gokafka.harness.pipeline;

import io.gokafka.api.BrokerId;
import io.gokafka.harness.cluster.Node;
import io.gokafka.harness.fault.World;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The size of the topics that must not grow with the length of a run.
 *
 * @param largest bytes of the largest replica of a partition, by topic
 */
public record DiskUse(Map<String, Long> largest) {
    /** Some segments of 1 MiB. A coordinator's log is cut at a snapshot, which is made every 8 MiB. */
    private static final Map<String, Long> LIMITS = new TreeMap<>(Map.of(
            "streams-words-changelog", 4L << 20,
            "streams-words-repartition", 4L << 20,
            "connect-offset", 4L << 20,
            "__consumer_offsets", 20L << 20,
            "__transaction_state", 20L << 20));

    /** Asks all brokers. */
    public static DiskUse of(World world) {
        Map<String, Long> largest = new TreeMap<>();
        for (Node node : world.cluster().nodes()) {
            world.scout().client().brokers().logs(new BrokerId(node.id())).logs().stream()
                    .filter(log -> LIMITS.containsKey(log.partition().topic()))
                    .forEach(log -> largest.merge(log.partition().topic(), log.bytes(), Math::max));
        }
        return new DiskUse(largest);
    }

    /** The topics that are too large, or that no broker has. */
    public List<String> excess() {
        return LIMITS.entrySet().stream()
                .filter(limit -> largest.getOrDefault(limit.getKey(), Long.MAX_VALUE) > limit.getValue())
                .map(Map.Entry::getKey)
                .toList();
    }

    @Override
    public String toString() {
        return largest.entrySet().stream()
                .map(topic -> topic.getKey() + " " + (topic.getValue() >> 10) + " KiB")
                .collect(Collectors.joining(", "));
    }
}
