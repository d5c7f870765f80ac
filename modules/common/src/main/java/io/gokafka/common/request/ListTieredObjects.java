package io.gokafka.common.request;

import io.gokafka.api.request.Destination;
import io.gokafka.api.request.InternalRequest;
import io.gokafka.api.request.InternalResponse;
import io.gokafka.api.request.TieredObject;
import java.util.List;
import java.util.UUID;

/**
 * Lists the next objects that a pinned log has in tiered storage. Inter-broker only.
 *
 * @param attempt identifies the pins
 * @param topicId the topic's ID
 * @param partition the partition's number
 * @param from an offset between the recorded start (inclusive) and end (exclusive) of the tiered records
 * @param keepsIndexes must be true, or a broker of the previous release lists an index's objects instead of the index
 */
public record ListTieredObjects(UUID attempt, UUID topicId, int partition, long from, boolean keepsIndexes)
        implements InternalRequest<ListTieredObjects.Result> {

    @Override
    public Destination.ChosenBroker destination() {
        return new Destination.ChosenBroker();
    }

    /**
     * The next objects.
     *
     * @param objects in offset order, starting with the one that contains the requested offset
     */
    public record Result(List<TieredObject> objects) implements InternalResponse {
        public Result {
            objects = List.copyOf(objects);
        }
    }
}
