package io.gokafka.common.request;

import io.gokafka.api.request.Destination;
import io.gokafka.api.request.InternalRequest;
import io.gokafka.api.request.InternalResponse;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Asks a partition's leader for the objects that the partition will never read. Inter-broker only.
 *
 * @param topicId the topic's ID
 * @param partition the partition's number
 * @param storedObjects the number of the partition's objects in the store; -1 forces the leader to check
 * @param agrees whether an operator accepts all recoveries and missing objects so far, which the leader records in the store
 * @param storedDigest a hash of the stored objects' ranges; 0 if unknown
 */
public record FindUnlistedObjects(UUID topicId, int partition, long storedObjects, boolean agrees, long storedDigest)
        implements InternalRequest<FindUnlistedObjects.Result> {

    @Override
    public Destination.ChosenBroker destination() {
        return new Destination.ChosenBroker();
    }

    /**
     * The listed objects that are missing from the store.
     *
     * @param objects the number of missing objects
     * @param firstOffset their lowest offset
     * @param endOffset the offset after their highest one
     * @param lostEndOffset like {@code endOffset}, but only for records that are not on disk either; 0 if all of them are still on disk
     * @param isAccepted whether an operator has accepted the loss
     */
    public record Missing(long objects, long firstOffset, long endOffset, long lostEndOffset, boolean isAccepted) {}

    /**
     * The unlisted objects.
     *
     * @param keys the keys with the lowest offsets, up to a limit
     * @param isRecovered whether the log may have lost records that the objects have
     * @param logStartOffset all objects that end at or below this offset are unlisted; 0 when unknown
     * @param missing empty when the store has all listed objects
     */
    public record Result(List<String> keys, boolean isRecovered, long logStartOffset, Optional<Missing> missing)
            implements InternalResponse {

        public Result {
            keys = List.copyOf(keys);
        }
    }
}
