package io.gokafka.broker.partition.write;

import java.util.OptionalLong;

/**
 * Lets a feature make time retention wait for a topic's readers. The kernel then deletes the topic's records only by size and at their
 * maximum age, and the feature releases the other expired records with {@link io.gokafka.broker.partition.TopicLog#deleteExpired}. A hold
 * follows from the metadata alone, so a new leader honors it before it knows how far the readers have come.
 *
 * <p>Threading: thread-safe; must not block.
 */
@FunctionalInterface
public interface RetentionHolds {
    /** Holds no topic. */
    RetentionHolds NONE = _ -> OptionalLong.empty();

    /**
     * The age in milliseconds up to which a topic's records may be held; {@link Long#MAX_VALUE} for no limit, and empty if the topic is not
     * held. The topic's {@code queue.retention.ms} can shorten this.
     */
    OptionalLong maxAgeMillis(String topic);
}
