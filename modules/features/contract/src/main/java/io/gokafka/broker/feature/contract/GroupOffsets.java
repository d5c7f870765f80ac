package io.gokafka.broker.feature.contract;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.CommittedOffset;
import java.util.Map;
import java.util.Set;

/**
 * The committed offsets of one consumer group, as portable state.
 *
 * @param copied the partitions whose offsets an import has stored, and no client since
 */
public record GroupOffsets(Map<TopicPartition, CommittedOffset> offsets, Set<TopicPartition> copied) {
    /** The kind of this state. A part is a group. */
    public static final String KIND = "offsets";
}
