package io.gokafka.broker.feature.group.migration;

import io.gokafka.api.TopicPartition;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A consumer's assignment in the classic protocol: Kafka's {@code ConsumerProtocolAssignment}.
 *
 * @param partitions the assigned partitions
 * @param hasUserData whether a client-side assignor has added opaque data
 */
public record ConsumerAssignment(SortedSet<TopicPartition> partitions, boolean hasUserData) {
    public ConsumerAssignment {
        partitions = Collections.unmodifiableSortedSet(new TreeSet<>(partitions));
    }

    /**
     * Parses an assignment. An empty array is an empty assignment.
     *
     * @throws IllegalArgumentException if the bytes are malformed
     */
    public static ConsumerAssignment read(byte[] bytes) {
        if (bytes.length == 0) {
            return new ConsumerAssignment(Collections.emptySortedSet(), false);
        }
        ProtocolBytes from = new ProtocolBytes(bytes);
        from.version();
        return new ConsumerAssignment(from.partitions(), from.nullableBytes() > 0);
    }

    /**
     * Encodes an assignment without user data.
     *
     * @param version the format version; an unknown one is treated as the newest known
     */
    public static byte[] write(SortedSet<TopicPartition> partitions, int version) {
        Map<String, SortedSet<Integer>> byTopic = new TreeMap<>();
        partitions.forEach(
                p -> byTopic.computeIfAbsent(p.topic(), t -> new TreeSet<>()).add(p.partition()));
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream to = new DataOutputStream(bytes)) {
            to.writeShort(Math.min(version, ProtocolBytes.NEWEST));
            to.writeInt(byTopic.size());
            for (var entry : byTopic.entrySet()) {
                byte[] topic = entry.getKey().getBytes(StandardCharsets.UTF_8);
                to.writeShort(topic.length);
                to.write(topic);
                to.writeInt(entry.getValue().size());
                for (int partition : entry.getValue()) {
                    to.writeInt(partition);
                }
            }
            to.writeInt(-1);
        } catch (IOException e) {
            throw new UncheckedIOException("in-memory write failed", e);
        }
        return bytes.toByteArray();
    }
}
