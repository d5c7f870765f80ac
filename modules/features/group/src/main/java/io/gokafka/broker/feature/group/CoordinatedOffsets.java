package io.gokafka.broker.feature.group;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.CommittedOffset;
import io.gokafka.broker.codec.ByteReader;
import io.gokafka.broker.codec.ByteWriter;
import io.gokafka.broker.feature.contract.GroupOffsets;
import io.gokafka.broker.feature.group.state.Group;
import io.gokafka.broker.metadata.ClusterImage;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;

/**
 * A group's offsets as its coordinator tells them to another broker. A coordinator that is behind in the metadata still tells the offsets of a
 * deleted topic, and a new topic may have that name. Pure.
 *
 * @param topicIds the topic to which each offset belongs. Offsets of early versions have no topic
 */
record CoordinatedOffsets(GroupOffsets offsets, Map<TopicPartition, UUID> topicIds) {
    static CoordinatedOffsets of(GroupOffsets exported, Group group) {
        Map<TopicPartition, UUID> ids = new TreeMap<>();
        group.offsets()
                .forEach((partition, stored) -> stored.topic().ifPresent(topic -> ids.put(partition, topic.id())));
        return new CoordinatedOffsets(exported, ids);
    }

    /** Leaves out the offsets of topics that an image lacks. For the image of the metadata's leader. */
    GroupOffsets ofTopicsIn(ClusterImage image) {
        Predicate<TopicPartition> isOfDeletedTopic = partition -> Optional.ofNullable(topicIds.get(partition))
                .filter(id -> image.topic(id).isEmpty())
                .isPresent();
        Map<TopicPartition, CommittedOffset> kept = new TreeMap<>(offsets.offsets());
        kept.keySet().removeIf(isOfDeletedTopic);
        Set<TopicPartition> copied = new TreeSet<>(offsets.copied());
        copied.removeIf(isOfDeletedTopic);
        return new GroupOffsets(kept, copied);
    }

    /** Writes the ids of some partitions at the end of an export. */
    void writeTopicIds(ByteWriter out, Set<TopicPartition> partitions) {
        topicIds.forEach((partition, id) -> {
            if (partitions.contains(partition)) {
                out.text(partition.topic()).number(partition.partition()).text(id.toString());
            }
        });
    }

    static Map<TopicPartition, UUID> readTopicIds(ByteReader in) {
        Map<TopicPartition, UUID> ids = new TreeMap<>();
        while (in.hasMore()) {
            ids.put(new TopicPartition(in.text(), in.integer()), UUID.fromString(in.text()));
        }
        return ids;
    }
}
