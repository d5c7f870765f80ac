package io.gokafka.api.request;

import io.gokafka.api.stability.Internal;
import java.util.UUID;

/**
 * Asks the metadata's leader whether a topic's tiered records are to be deleted. Only brokers may ask.
 *
 * @param topicId the topic's id
 */
@Internal
public record CheckTieringOff(UUID topicId) implements Request<CheckTieringOff.Result> {
    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /**
     * The answer of the committed metadata.
     *
     * @param isOff whether tiering is off, with remote.log.delete.on.disable=true
     */
    public record Result(boolean isOff) implements Response {}
}
