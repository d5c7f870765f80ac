package io.gokafka.broker.feature.group;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.CommittedOffset;
import io.gokafka.broker.codec.ByteReader;
import io.gokafka.broker.codec.ByteWriter;
import io.gokafka.broker.feature.contract.GroupOffsets;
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
 * @param topicIds by name, the topics that the coordinator knew before it read the offsets
 */
record CoordinatedOffsets(GroupOffsets offsets, Map<String, UUID> topicIds) {
    /** Leaves out the offsets whose topic has another id in an image. */
    GroupOffsets ofTopicsIn(ClusterImage image) {
        Predicate<TopicPartition> isOfOtherTopic = partition -> Optional.ofNullable(topicIds.get(partition.topic()))
                .filter(id -> image.topic(id).isEmpty())
                .isPresent();
        Map<TopicPartition, CommittedOffset> kept = new TreeMap<>(offsets.offsets());
        kept.keySet().removeIf(isOfOtherTopic);
        Set<TopicPartition> copied = new TreeSet<>(offsets.copied());
        copied.removeIf(isOfOtherTopic);
        return new GroupOffsets(kept, copied);
    }

    /** Writes the ids at the end of an export. */
    static void writeTopicIds(ByteWriter out, Set<TopicPartition> partitions, ClusterImage image) {
        partitions.stream()
                .map(TopicPartition::topic)
                .distinct()
                .flatMap(name -> image.topic(name).stream())
                .forEach(topic -> out.text(topic.name()).text(topic.id().toString()));
    }

    static Map<String, UUID> readTopicIds(ByteReader in) {
        Map<String, UUID> ids = new TreeMap<>();
        while (in.hasMore()) {
            ids.put(in.text(), UUID.fromString(in.text()));
        }
        return ids;
    }
}
