package io.gokafka.common.request;

import io.gokafka.api.request.Destination;
import io.gokafka.api.request.ExportState;
import io.gokafka.api.request.InternalRequest;
import io.gokafka.api.request.InternalResponse;
import java.util.List;
import java.util.UUID;

/**
 * Stores part of another cluster's state on the broker that owns that part here. Inter-broker only, and idempotent. The broker rejects
 * state that is older than what it has already seen, and the state of promoted topics.
 *
 * @param kind as in {@link ExportState}
 * @param part as in {@link ExportState}
 * @param data in a format internal to the brokers
 * @param topicIds the local IDs of the data's topics
 * @param term the sender's term as metadata leader
 * @param round counts how often the sender has read from the other cluster
 */
@SuppressWarnings("ArrayRecordComponent") // opaque bytes that are never compared
public record ImportState(String kind, String part, byte[] data, List<UUID> topicIds, long term, long round)
        implements InternalRequest<ImportState.Result> {
    public ImportState {
        topicIds = List.copyOf(topicIds);
    }

    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /** The part is durable. */
    public record Result() implements InternalResponse {}
}
