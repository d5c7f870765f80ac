package io.gokafka.api.request;

import java.util.Optional;

/**
 * Compares part of a mirror partition with its source, using each batch's offsets and checksum. A request takes a few seconds at most, so
 * repeat it from {@link Result#next()} until {@link Result#isDone()}. Fails with {@code UNAVAILABLE} while the source does not respond.
 *
 * @param from the first offset to compare; 0 for the first that both sides have
 */
public record VerifyCopy(String topic, int partition, long from) implements Request<VerifyCopy.Result> {
    @Override
    public Destination.PartitionLeader destination() {
        return new Destination.PartitionLeader(topic, partition);
    }

    /**
     * The outcome of the comparison.
     *
     * @param next the first offset that was not compared
     * @param isDone whether it reached the end of the mirror or found a difference
     * @param batches the number of batches that are identical on both sides
     * @param bytes their size
     * @param compactedRecords the number of records that only one side has because the other has compacted them away
     * @param difference a human-readable description of the first difference
     */
    public record Result(
            long next, boolean isDone, long batches, long bytes, long compactedRecords, Optional<String> difference)
            implements Response {}
}
