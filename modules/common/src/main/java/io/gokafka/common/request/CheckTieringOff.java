package io.gokafka.common.request;

import io.gokafka.api.request.Destination;
import io.gokafka.api.request.InternalRequest;
import io.gokafka.api.request.InternalResponse;
import java.util.UUID;

/**
 * Asks the metadata leader whether a topic's tiered records should be deleted. Inter-broker only.
 *
 * @param topicId the topic's ID
 */
public record CheckTieringOff(UUID topicId) implements InternalRequest<CheckTieringOff.Result> {
    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /**
     * The result, read from the committed metadata.
     *
     * @param isOff whether tiering is off, with remote.log.delete.on.disable=true
     */
    public record Result(boolean isOff) implements InternalResponse {}
}
