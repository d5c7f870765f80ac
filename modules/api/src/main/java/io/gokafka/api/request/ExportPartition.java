package io.gokafka.api.request;

import io.gokafka.api.stability.Internal;

/**
 * Reads the positions of all groups in one partition of an internal topic. Only brokers may ask.
 *
 * @param kind as in {@link ExportState}
 * @param partition a partition that the answering broker leads
 * @param metadataIndex the answering broker must know the metadata up to this index
 */
@Internal
public record ExportPartition(String kind, int partition, long metadataIndex)
        implements Request<ExportPartition.Result> {
    @Override
    public Destination.ChosenBroker destination() {
        return new Destination.ChosenBroker();
    }

    /**
     * Confirmed state.
     *
     * @param data in a format that only brokers read
     */
    @SuppressWarnings("ArrayRecordComponent") // bytes that are only passed on
    public record Result(byte[] data) implements Response {}
}
