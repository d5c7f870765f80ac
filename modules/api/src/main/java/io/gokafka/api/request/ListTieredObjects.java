package io.gokafka.api.request;

import io.gokafka.api.stability.Internal;
import java.util.List;
import java.util.UUID;

/**
 * Lists the next objects that a pinned log has in tiered storage. Only brokers may ask.
 *
 * @param attempt names the pins
 * @param topicId the topic's id
 * @param partition the partition's number
 * @param from an offset from the noted start to below the noted end of the tiered records
 * @param keepsIndexes whether an index is listed in the place of its objects
 */
@Internal
public record ListTieredObjects(UUID attempt, UUID topicId, int partition, long from, boolean keepsIndexes)
        implements Request<ListTieredObjects.Result> {
    /** Asks only for objects with batches. */
    public ListTieredObjects(UUID attempt, UUID topicId, int partition, long from) {
        this(attempt, topicId, partition, from, false);
    }

    @Override
    public Destination.ChosenBroker destination() {
        return new Destination.ChosenBroker();
    }

    /**
     * Some objects.
     *
     * @param objects in the order of their offsets; the first has the asked offset
     */
    public record Result(List<TieredObject> objects) implements Response {
        public Result {
            objects = List.copyOf(objects);
        }
    }
}
