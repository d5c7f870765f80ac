package io.gokafka.common.request;

import io.gokafka.api.request.Destination;
import io.gokafka.api.request.ExportState;
import io.gokafka.api.request.InternalRequest;
import io.gokafka.api.request.InternalResponse;

/**
 * Reads the offsets of all groups in one partition of an internal topic. Inter-broker only.
 *
 * @param kind as in {@link ExportState}
 * @param partition a partition that the responding broker leads
 * @param metadataIndex the index up to which that broker must have applied the metadata
 */
public record ExportPartition(String kind, int partition, long metadataIndex)
        implements InternalRequest<ExportPartition.Result> {
    @Override
    public Destination.ChosenBroker destination() {
        return new Destination.ChosenBroker();
    }

    /**
     * The confirmed state.
     *
     * @param data in a format internal to the brokers
     */
    @SuppressWarnings("ArrayRecordComponent") // opaque bytes that are never compared
    public record Result(byte[] data) implements InternalResponse {}
}
