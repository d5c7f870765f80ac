package io.gokafka.api.request;

import java.util.List;

/**
 * Lists the idempotent producers that a partition remembers.
 *
 * @param topic the topic
 * @param partition the partition
 */
public record DescribeProducers(String topic, int partition) implements Request<DescribeProducers.Result> {
    @Override
    public Destination.PartitionLeader destination() {
        return new Destination.PartitionLeader(topic, partition);
    }

    /** The producers. */
    public record Result(List<Producer> producers) implements Response {
        public Result {
            producers = List.copyOf(producers);
        }
    }

    /**
     * A producer.
     *
     * @param id its ID
     * @param epoch its epoch
     * @param lastSequence the sequence number of its last record
     * @param lastTimestamp the highest timestamp of its last batch, in milliseconds since the epoch
     * @param coordinatorTerm the term of the coordinator that ended its last transaction here; -1 if there is none
     * @param transactionStart the first offset of its open transaction; -1 if none is open
     */
    public record Producer(
            long id, short epoch, int lastSequence, long lastTimestamp, int coordinatorTerm, long transactionStart) {}
}
