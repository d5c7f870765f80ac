package io.gokafka.api.request;

import io.gokafka.api.stability.Internal;

/**
 * Reads the offsets of all groups in one partition of an internal topic. Inter-broker only.
 *
 * @param kind as in {@link ExportState}
 * @param partition a partition that the responding broker leads
 * @param metadataIndex the index up to which that broker must have applied the metadata
 */
@Internal
public record ExportPartition(String kind, int partition, long metadataIndex)
        implements Request<ExportPartition.Result> {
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
    public record Result(byte[] data) implements Response {}
}
