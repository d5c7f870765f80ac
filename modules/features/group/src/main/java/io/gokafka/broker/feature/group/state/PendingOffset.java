package io.gokafka.broker.feature.group.state;

/**
 * An offset that takes effect when its transaction commits.
 *
 * @param producerId the transaction's producer
 * @param producerEpoch its epoch
 * @param transaction the transaction's number, which increases with each transaction of the producer
 * @param offset the offset
 */
public record PendingOffset(long producerId, short producerEpoch, long transaction, StoredOffset offset) {
    /**
     * Whether an end record covers this offset, which is true for the end of its own transaction or a later one. Stored records depend on
     * this rule, so it cannot change.
     */
    public boolean isEndedBy(GroupRecord.End end) {
        return producerId == end.producerId()
                && producerEpoch <= end.producerEpoch()
                && (end.transaction() == 0 || transaction <= end.transaction());
    }
}
