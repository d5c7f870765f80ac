package io.gokafka.api.request;

import io.gokafka.api.stability.Internal;
import java.util.UUID;

/**
 * Has the metadata's leader copy the schemas that a link's source has now. A partition's leader asks before it appends records that may use a
 * new schema. Only brokers may ask. Fails while those records must wait.
 *
 * @param link the link's id
 */
@Internal
public record SyncLinkSchemas(UUID link) implements Request<SyncLinkSchemas.Result> {
    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /**
     * The schemas are stored.
     *
     * @param revision stands for the state of the source's registry that was copied
     */
    public record Result(String revision) implements Response {}
}
