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
 * @param clientId what the member calls itself, for people
 * @param remote the member's address, for people
 * @param rack the member's rack, for people
 * @param topics the topics that the member subscribes to; they may not exist yet
 * @param epoch the group's epoch that the member has reached
 * @param previousEpoch the epoch that the member knew before; accepted too, because an answer may be lost
 * @param assigned the partitions that the member was told to fetch from
 * @param topicIdHash a hash of the ids of the assigned topics. Kafka's clients fetch by id, so a recreated topic is a new assignment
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
