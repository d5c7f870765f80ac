package io.gokafka.broker.feature.group;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.CommittedOffset;
import io.gokafka.api.request.FetchOffsets;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import java.util.HashMap;
import java.util.Map;

/**
 * Hides committed leader epochs that belong to a topic which a restore has replaced. A consumer that started with such an epoch would ignore the
 * restored partition's lower ones, and never find its leader. Pure.
 */
final class ForeignEpochs {
    private ForeignEpochs() {}

    /** The stored epoch stays, because it may only be ahead of this broker's metadata. */
    static FetchOffsets.Result drop(FetchOffsets.Result stored, ClusterImage image) {
        Map<TopicPartition, CommittedOffset> offsets = new HashMap<>(stored.offsets());
        offsets.replaceAll((partition, offset) -> isForeign(partition, offset.term(), image)
                ? new CommittedOffset(offset.offset(), offset.metadata(), offset.commitTime(), -1)
                : offset);
        return new FetchOffsets.Result(offsets, stored.unstable());
    }

    private static boolean isForeign(TopicPartition partition, long epoch, ClusterImage image) {
        return image.topic(partition.topic())
                .filter(topic -> image.usedOffsets().restored().containsKey(topic.id()))
                .map(topic -> image.leaders().get(new PartitionKey(topic.id(), partition.partition())))
                .filter(leader -> epoch > leader.term())
                .isPresent();
    }
}
