package io.gokafka.api.request;

import io.gokafka.api.stability.Internal;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Has a partition's leader find the objects that the partition will never read. Only brokers may ask.
 *
 * @param topicId the topic's id
 * @param partition the partition's number
 * @param storedObjects how many objects the store has of the partition; -1 has the leader look in any case
 * @param agrees whether an operator accepts all recoveries and missing objects so far; the leader notes that in the store
 * @param storedDigest a hash of the ranges of the stored objects; 0 when unknown
 */
@Internal
public record FindUnlistedObjects(UUID topicId, int partition, long storedObjects, boolean agrees, long storedDigest)
        implements Request<FindUnlistedObjects.Result> {
    /** Without a digest. */
    public FindUnlistedObjects(UUID topicId, int partition, long storedObjects, boolean agrees) {
        this(topicId, partition, storedObjects, agrees, 0);
    }

    @Override
    public Destination.ChosenBroker destination() {
        return new Destination.ChosenBroker();
    }

    /**
     * The listed objects that the store lacks.
     *
     * @param objects how many objects are missing
     * @param firstOffset the lowest offset in those objects
     * @param endOffset the offset after the highest offset in those objects
     * @param lostEndOffset the same for the records that have left the disks; 0 when the disks have all missing records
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
            implements Response {
        /** Without a log start offset and missing objects. */
        public Result(List<String> keys, boolean isRecovered) {
            this(keys, isRecovered, 0, Optional.empty());
        }

        public Result {
            keys = List.copyOf(keys);
        }
    }
}
