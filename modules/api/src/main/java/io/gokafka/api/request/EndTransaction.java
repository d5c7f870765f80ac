package io.gokafka.api.request;

/**
 * Ends a transaction. The outcome is durable and replicated when the request is answered. Readers see the outcome shortly afterwards.
 *
 * <p>A repetition gets the same answer. Fails with {@code INVALID_TRANSACTION_STATE} when the transaction has ended the other way, or none was
 * begun, {@code PRODUCER_FENCED} when the producer has a newer instance or its transaction was aborted as its time was up,
 * {@code CONCURRENT_TRANSACTIONS} while the producer's last transaction is being ended.
 *
 * @param transactionalId the producer's name
 * @param producer the producer
 * @param commits whether the records take effect
 * @param renews whether the producer goes on with another epoch (KIP-890): what is still on its way of this transaction cannot get into the next
 */
public record EndTransaction(String transactionalId, ProducerIdentity producer, boolean commits, boolean renews)
        implements Request<EndTransaction.Result> {
    @Override
    public Destination.TransactionCoordinator destination() {
        return new Destination.TransactionCoordinator(transactionalId);
    }

    /**
     * It has ended.
     *
     * @param producer what the producer goes on as: the same if {@link EndTransaction#renews} was not set
     */
    public record Result(ProducerIdentity producer) implements Response {}
}
