package io.gokafka.broker.feature.group.state;

import io.gokafka.api.TopicPartition;
import io.gokafka.broker.codec.ByteReader;
import io.gokafka.broker.codec.ByteWriter;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * A member of a share group. The components are stored in this order.
 *
 * @param clientId its client ID, for display
 * @param remote its address, for display
 * @param rack its rack, for display
 * @param topics the subscribed topics, which may not exist yet
 * @param epoch the group epoch that it has reached
 * @param previousEpoch its previous epoch, which is also accepted because a response may be lost
 * @param assigned the partitions that it was told to fetch from
 * @param topicIdHash a hash of the assigned topics' IDs. Kafka's clients fetch by ID, so a recreated topic is a new assignment
 */
public record ShareMember(
        String clientId,
        String remote,
        Optional<String> rack,
        SortedSet<String> topics,
        int epoch,
        int previousEpoch,
        SortedSet<TopicPartition> assigned,
        long topicIdHash) {
    public ShareMember {
        topics = Collections.unmodifiableSortedSet(new TreeSet<>(topics));
        assigned = PartitionSets.copyOf(assigned);
    }

    ByteWriter write(ByteWriter to) {
        return to.text(clientId)
                .text(remote)
                .optional(rack)
                .texts(topics)
                .number(epoch)
                .number(previousEpoch)
                .partitions(assigned)
                .number(topicIdHash);
    }

    static ShareMember read(ByteReader from) {
        return new ShareMember(
                from.text(),
                from.text(),
                from.optional(),
                from.texts(),
                from.integer(),
                from.integer(),
                from.partitions(),
                from.number());
    }
}
