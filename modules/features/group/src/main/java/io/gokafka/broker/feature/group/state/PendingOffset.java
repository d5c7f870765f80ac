package io.gokafka.broker.feature.group.state;

/**
 * An offset that takes effect when the transaction in which it was committed does.
 *
 * @param producerId the producer of the transaction
 * @param producerEpoch its epoch
 * @param transaction the transaction's number: a later one of the producer has a higher number
 * @param offset the offset
 */
public record PendingOffset(long producerId, short producerEpoch, long transaction, StoredOffset offset) {
    /**
     * Whether an end covers this offset: the end of its transaction does, and the end of a later one. Stored records mean this in all
     * versions, so the rule cannot change.
     */
    public boolean isEndedBy(GroupRecord.End end) {
        return producerId == end.producerId()
                && producerEpoch <= end.producerEpoch()
                && (end.transaction() == 0 || transaction <= end.transaction());
    }
}
