package io.gokafka.broker.feature.contract;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.CommittedOffset;
import java.util.Map;
import java.util.Set;

/**
 * The committed offsets of one consumer group, as portable state.
 *
 * @param copied the partitions whose offsets were imported and have not been committed by a client since
 */
public record GroupOffsets(Map<TopicPartition, CommittedOffset> offsets, Set<TopicPartition> copied) {
    /** The kind of this state, which has one part per group. */
    public static final String KIND = "offsets";
}
