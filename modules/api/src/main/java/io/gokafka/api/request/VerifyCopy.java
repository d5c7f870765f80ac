package io.gokafka.api.request;

import java.util.Optional;

/**
 * Compares a part of a copy with its source, batch by batch, by offsets and checksums. One request takes a few seconds at most; ask again from
 * {@link Result#next()} until {@link Result#isDone()}. Fails with {@code UNAVAILABLE} while the source does not answer.
 *
 * @param from the first offset to compare; 0 for the first that both sides have
 */
public record VerifyCopy(String topic, int partition, long from) implements Request<VerifyCopy.Result> {
    @Override
    public Destination.PartitionLeader destination() {
        return new Destination.PartitionLeader(topic, partition);
    }

    /**
     * What was compared.
     *
     * @param next the first offset that was not compared
     * @param isDone whether the copy's end is reached, or a difference is found
     * @param batches how many are the same on both sides
     * @param bytes of those batches
     * @param compactedRecords how many records only one side has, because the other side has compacted them away
     * @param difference the first one, for people
     */
    public record Result(
            long next, boolean isDone, long batches, long bytes, long compactedRecords, Optional<String> difference)
            implements Response {}
}
