package io.gokafka.broker.feature.group.migration;

import io.gokafka.api.TopicPartition;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * A consumer's subscription in the classic protocol: Kafka's {@code ConsumerProtocolSubscription}.
 *
 * @param version the format version
 * @param topics the subscribed topics
 * @param owned the partitions that it keeps reading while it joins; empty with eager rebalancing
 * @param rack the consumer's rack
 */
public record ConsumerSubscription(
        int version, SortedSet<String> topics, SortedSet<TopicPartition> owned, Optional<String> rack) {
    public ConsumerSubscription {
        topics = Collections.unmodifiableSortedSet(new TreeSet<>(topics));
        owned = Collections.unmodifiableSortedSet(new TreeSet<>(owned));
    }

    /**
     * Parses a subscription: the topics and user data, then the owned partitions from version 1, the generation from 2, and the rack from
     * 3.
     *
     * @throws IllegalArgumentException if the bytes are malformed
     */
    public static ConsumerSubscription read(byte[] bytes) {
        ProtocolBytes from = new ProtocolBytes(bytes);
        int version = from.version();
        List<String> topics = from.list(from::text);
        from.nullableBytes();
        SortedSet<TopicPartition> owned = version >= 1 ? from.partitions() : Collections.emptySortedSet();
        if (version >= 2) {
            from.integer();
        }
        Optional<String> rack = version >= 3 ? from.nullableText() : Optional.empty();
        return new ConsumerSubscription(version, new TreeSet<>(topics), owned, rack);
    }
}
