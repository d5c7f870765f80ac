package io.gokafka.broker.feature.links.control;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.CopyStatus;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterRecord.CopySet;
import io.gokafka.broker.metadata.CopyState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A topic of a link at one moment.
 *
 * @param record what the metadata says of the topic
 * @param partitions those whose leaders have answered, by number
 */
record Copy(CopySet record, int partitionCount, List<CopyStatus> partitions) {
    /** The existing topics of a link, by name. */
    static List<Copy> allOf(ClusterImage image, UUID link, Map<ClusterImage.PartitionKey, CopyStatus> reports) {
        List<Copy> copies = new ArrayList<>();
        for (CopySet record : image.links().copiesOf(link)) {
            image.topic(record.topic())
                    .ifPresent(topic -> copies.add(new Copy(
                            record,
                            topic.partitionCount(),
                            IntStream.range(0, record.state() == CopyState.PROMOTED ? 0 : topic.partitionCount())
                                    .mapToObj(p -> new ClusterImage.PartitionKey(topic.id(), p))
                                    .flatMap(key -> Stream.ofNullable(reports.get(key)))
                                    .toList())));
        }
        return copies;
    }

    String name() {
        return record.name();
    }

    UUID id() {
        return record.topic();
    }

    CopyState state() {
        return record.state();
    }

    /** Whether the leaders of all partitions have answered. */
    boolean isComplete() {
        return partitions.size() == partitionCount;
    }

    /** Whether a topic of the source is the one that was copied, and not a later topic of the same name. */
    boolean isOf(UUID sourceTopic) {
        return record.sourceTopic().map(sourceTopic::equals).orElse(true);
    }

    TopicPartition partition(CopyStatus status) {
        return new TopicPartition(name(), status.partition());
    }

    Stream<TopicPartition> allPartitions() {
        return IntStream.range(0, partitionCount).mapToObj(p -> new TopicPartition(name(), p));
    }
}
