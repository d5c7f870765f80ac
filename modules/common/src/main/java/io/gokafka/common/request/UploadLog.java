package io.gokafka.common.request;

import io.gokafka.api.request.Destination;
import io.gokafka.api.request.InternalRequest;
import io.gokafka.api.request.InternalResponse;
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
public record UploadLog(UUID attempt, UUID topicId, int partition, long from, long term)
        implements InternalRequest<UploadLog.Result> {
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
    public record Result(long id, long end, int size, int checksum, long fingerprint) implements InternalResponse {}
}
