package io.gokafka.api.request;

import io.gokafka.api.stability.Internal;
import java.util.List;
import java.util.UUID;

/**
 * Stores a part of another cluster's state on the broker that owns that part here. Only brokers may ask. The request can be repeated. A broker
 * refuses state that was read before other state that the broker has seen, and state of promoted topics.
 *
 * @param kind as in {@link ExportState}
 * @param part as in {@link ExportState}
 * @param data in a format that only brokers read
 * @param topicIds the ids that the data's topics have here
 * @param term in which the sender leads the metadata
 * @param round counts the sender's readings of the other cluster
 */
@SuppressWarnings("ArrayRecordComponent") // bytes that are only passed on
@Internal
public record ImportState(String kind, String part, byte[] data, List<UUID> topicIds, long term, long round)
        implements Request<ImportState.Result> {
    public ImportState {
        topicIds = List.copyOf(topicIds);
    }

    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /** The part is durable. */
    public record Result() implements Response {}
}
