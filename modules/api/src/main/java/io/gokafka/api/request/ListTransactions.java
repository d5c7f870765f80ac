package io.gokafka.api.request;

import java.util.List;

/**
 * Lists the transactional producers that the broker which answers coordinates. Brokers of earlier versions always list all producers. Just after a
 * change of coordinator, two brokers may list the same producer.
 *
 * @param openOnly lists only the producers that have an open transaction
 * @param maxBytes about how much memory the list may take; 0 or less for no limit. The oldest open transactions are preferred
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
        /** With all producers. */
        public Result(List<Transaction> transactions) {
            this(transactions, 0);
        }

        public Result {
            transactions = List.copyOf(transactions);
        }
    }

    /**
     * A producer, and what its last transaction is doing.
     *
     * @param transactionalId its name
     * @param producerId its id
     * @param state the transaction's state
     * @param started when it began, milliseconds since 1970; -1 when none is open
     */
    public record Transaction(String transactionalId, long producerId, TransactionState state, long started) {}
}
