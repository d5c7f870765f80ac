package io.gokafka.api.request;

/**
 * Finds the end offset of a term, so that a consumer can detect log truncation (KIP-320, Kafka's OffsetForLeaderEpoch).
 *
 * @param topic the topic
 * @param partition the partition
 * @param currentTerm the leader's term as known to the consumer, as in {@link Fetch.Partition}, or {@link Fetch#ANY_TERM}
 * @param term the term to look up
 */
public record EndOfTerm(String topic, int partition, long currentTerm, long term) implements Request<EndOfTerm.Result> {
    @Override
    public Destination.PartitionLeader destination() {
        return new Destination.PartitionLeader(topic, partition);
    }

    /**
     * The end of the term.
     *
     * @param term the latest term with records that is not after the requested one; -1 if there is none
     * @param endOffset the offset after that term's last record; -1 if there is none
     */
    public record Result(long term, long endOffset) implements Response {}
}
