package io.gokafka.api.request;

import java.util.Optional;
import java.util.UUID;

/**
 * A partition in a share session. Answers name a partition as the request that added the partition did.
 *
 * @param topic the topic's name; ignored when there is an id
 * @param topicId the topic's id
 * @param partition the partition, from 0
 */
public record SharedPartition(String topic, Optional<UUID> topicId, int partition) {
    /** Names the topic by its name. */
    public SharedPartition(String topic, int partition) {
        this(topic, Optional.empty(), partition);
    }

    /** Names the topic by its id. */
    public SharedPartition(UUID topicId, int partition) {
        this("", Optional.of(topicId), partition);
    }
}
