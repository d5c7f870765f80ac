package io.gokafka.broker.feature.contract;

import io.gokafka.api.TopicPartition;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Asks transaction coordinators how transactions ended. Provided by the transaction feature. Thread-safe; blocks. */
public interface TransactionOutcomes {
    /**
     * Identifies a transaction.
     *
     * @param producerId the transaction's producer
     * @param producerEpoch the epoch in which the producer wrote
     * @param number increases with each of the producer's transactions
     */
    record Transaction(long producerId, short producerEpoch, long number) {}

    /** What the coordinators know about a transaction. */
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
     * The outcomes of transactions that began before this call.
     *
     * @param transactions each transaction, with the partitions that are waiting for its marker
     * @return empty unless every coordinator responded
     */
    Optional<Map<Transaction, Fate>> fates(Map<Transaction, Set<TopicPartition>> transactions)
            throws InterruptedException;
}
