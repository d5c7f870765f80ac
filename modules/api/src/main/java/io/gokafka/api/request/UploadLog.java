package io.gokafka.api.request;

import io.gokafka.api.stability.Internal;
import java.util.UUID;

/**
 * Uploads one object of a pinned log. Inter-broker only.
 *
 * @param attempt identifies the pins
 * @param topicId the topic's ID
 * @param partition the partition's number
 * @param from the first offset
 * @param term the sender's term as metadata leader
 */
@Internal
public record UploadLog(UUID attempt, UUID topicId, int partition, long from, long term)
        implements Request<UploadLog.Result> {
    @Override
    public Destination.ChosenBroker destination() {
        return new Destination.ChosenBroker();
    }

    /**
     * The object is durable.
     *
     * @param id the random part of the object's key
     * @param end the offset after the object
     * @param size in bytes
     * @param checksum the CRC-32C of the object
     * @param fingerprint the fingerprint of the last batch
     */
    public record Result(long id, long end, int size, int checksum, long fingerprint) implements Response {}
}
