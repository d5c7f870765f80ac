package io.gokafka.api.request;

import java.util.Optional;
import java.util.UUID;

/**
 * A partition in a share session. Responses identify it the same way as the request that added it.
 *
 * @param topic the topic's name; ignored if there is an ID
 * @param topicId the topic's ID
 * @param partition the partition, from 0
 */
public record SharedPartition(String topic, Optional<UUID> topicId, int partition) {
    /** Identifies the topic by name. */
    public SharedPartition(String topic, int partition) {
        this(topic, Optional.empty(), partition);
    }

    /** Identifies the topic by ID. */
    public SharedPartition(UUID topicId, int partition) {
        this("", Optional.of(topicId), partition);
    }
}
