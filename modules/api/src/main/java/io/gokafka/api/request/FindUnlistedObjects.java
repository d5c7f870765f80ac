package io.gokafka.api.request;

import java.util.List;
import java.util.UUID;

/**
 * Has a partition's leader find the objects that the partition will never read. Only brokers may ask.
 *
 * @param topicId the topic's id
 * @param partition the partition's number
 * @param storedObjects how many objects the store has of the partition; -1 has the leader look in any case
 * @param agrees whether an operator accepts all recoveries so far; the leader notes that in the store
 */
public record FindUnlistedObjects(UUID topicId, int partition, long storedObjects, boolean agrees)
        implements Request<FindUnlistedObjects.Result> {
    @Override
    public Destination.ChosenBroker destination() {
        return new Destination.ChosenBroker();
    }

    /**
     * The unlisted objects.
     *
     * @param keys the keys with the lowest offsets, up to a limit
     * @param isRecovered whether the log may have lost records that the objects have
     */
    public record Result(List<String> keys, boolean isRecovered) implements Response {
        public Result {
            keys = List.copyOf(keys);
        }
    }
}
