package io.gokafka.api.request;

import java.util.List;

/**
 * Lists the transactional producers that the responding broker coordinates. Just after a coordinator change, two brokers may list the same
 * producer.
 *
 * @param openOnly whether to list only producers with an open transaction
 * @param maxBytes roughly how much memory the list may use; 0 or less for no limit. The oldest open transactions take priority
 */
public record ListTransactions(boolean openOnly, long maxBytes) implements Request<ListTransactions.Result> {
    /** Asks for all producers. */
    public ListTransactions() {
        this(false, 0);
    }

    @Override
    public Destination.ChosenBroker destination() {
        return new Destination.ChosenBroker();
    }

    /**
     * The producers.
     *
     * @param omitted how many producers did not fit; 0 for a client that may not describe the cluster
     */
    public record Result(List<Transaction> transactions, int omitted) implements Response {

        public Result {
            transactions = List.copyOf(transactions);
        }
    }

    /**
     * A producer and the state of its last transaction.
     *
     * @param transactionalId its transactional ID
     * @param producerId its producer ID
     * @param state the transaction's state
     * @param started when the transaction began, in milliseconds since the epoch; -1 if none is open
     */
    public record Transaction(String transactionalId, long producerId, TransactionState state, long started) {}
}
