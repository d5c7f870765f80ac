package io.gokafka.common.request;

import io.gokafka.api.request.Destination;
import io.gokafka.api.request.InternalRequest;
import io.gokafka.api.request.InternalResponse;
import java.util.UUID;

/**
 * Makes the metadata leader copy the current schemas of a link's source. A partition leader sends it before appending records that may use
 * a new schema, and it fails for as long as those records must wait. Inter-broker only.
 *
 * @param link the link's ID
 */
public record SyncLinkSchemas(UUID link) implements InternalRequest<SyncLinkSchemas.Result> {
    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /**
     * The schemas are stored.
     *
     * @param revision identifies the state of the source's registry that was copied
     */
    public record Result(String revision) implements InternalResponse {}
}
