package io.gokafka.broker.feature.contract;

import io.gokafka.api.TopicPartition;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Asks the coordinators of transactions how transactions have ended. The transaction feature provides this.
 *
 * <p>Threading: safe for use by several threads; blocks.
 */
public interface TransactionOutcomes {
    /**
     * A transaction.
     *
     * @param producerId the transaction's producer
     * @param producerEpoch the epoch with which the producer has written
     * @param number a later transaction of the producer has a higher number
     */
    record Transaction(long producerId, short producerEpoch, long number) {}

    /** What the coordinators know of a transaction. */
    enum Fate {
        /** A coordinator may still send the marker. */
        OPEN,
        /** The transaction was committed, and no marker will come. */
        COMMITTED,
        /** The transaction was aborted, and no marker will come. */
        ABORTED,
        /** No coordinator knows the outcome, and no marker will come. */
        FORGOTTEN
    }

    /**
     * The fates of transactions that had begun before this call.
     *
     * @param transactions each transaction with the partitions that wait for its marker
     * @return empty when not every coordinator has answered
     */
    Optional<Map<Transaction, Fate>> fates(Map<Transaction, Set<TopicPartition>> transactions)
            throws InterruptedException;
}
