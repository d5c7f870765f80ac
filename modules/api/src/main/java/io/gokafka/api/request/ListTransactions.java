package io.gokafka.api.request;

import java.util.List;

/** Lists the transactional producers that the broker which answers coordinates. */
public record ListTransactions() implements Request<ListTransactions.Result> {
    @Override
    public Destination.ChosenBroker destination() {
        return new Destination.ChosenBroker();
    }

    /** The producers. */
    public record Result(List<Transaction> transactions) implements Response {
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
