package io.gokafka.api.request;

import java.util.Optional;
import java.util.UUID;

/**
 * Permanently deletes a topic and its data.
 *
 * @param name the topic's name
 * @param id if present, only the topic with this ID is deleted; if another topic has taken the name, the request fails with {@link
 *     ErrorCode#UNKNOWN_TOPIC}
 */
public record DeleteTopic(String name, Optional<UUID> id) implements Request<DeleteTopic.Result> {
    /** Deletes whichever topic has this name. */
    public DeleteTopic(String name) {
        this(name, Optional.empty());
    }

    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /** The topic was deleted, and the brokers will free its space shortly. */
    public record Result() implements Response {}
}
