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
 * A group's offsets as its coordinator reports them to another broker. A coordinator with stale metadata still reports the offsets of a
 * deleted topic, whose name may have been reused. Pure.
 *
 * @param topicIds the topic of each offset; absent for offsets in the oldest stored formats
 */
record CoordinatedOffsets(GroupOffsets offsets, Map<TopicPartition, UUID> topicIds) {
    static CoordinatedOffsets of(GroupOffsets exported, Group group) {
        Map<TopicPartition, UUID> ids = new TreeMap<>();
        group.offsets()
                .forEach((partition, stored) -> stored.topic().ifPresent(topic -> ids.put(partition, topic.id())));
        return new CoordinatedOffsets(exported, ids);
    }

    /** Omits the offsets of topics that are not in the image, which must be the metadata leader's. */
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

    /** Appends the topic IDs of these partitions to an export. */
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
