package io.gokafka.api.request;

/**
 * Commits or aborts a transaction. The outcome is durable and replicated once the response arrives, and consumers see it shortly afterward.
 *
 * <p>A retry gets the same response. Fails with {@code INVALID_TRANSACTION_STATE} if the transaction ended the other way or none was
 * started, with {@code PRODUCER_FENCED} if the producer has a newer instance or the transaction timed out, and with {@code
 * CONCURRENT_TRANSACTIONS} while the producer's previous transaction is still completing.
 *
 * @param transactionalId the producer's transactional ID
 * @param producer the producer
 * @param commits true to commit, false to abort
 * @param renews whether to bump the producer's epoch (KIP-890), so that delayed requests from this transaction cannot leak into the next
 */
public record EndTransaction(String transactionalId, ProducerIdentity producer, boolean commits, boolean renews)
        implements Request<EndTransaction.Result> {
    @Override
    public Destination.TransactionCoordinator destination() {
        return new Destination.TransactionCoordinator(transactionalId);
    }

    /**
     * The transaction has ended.
     *
     * @param producer the ID and epoch to use from now on; unchanged unless {@link EndTransaction#renews} was set
     */
    public record Result(ProducerIdentity producer) implements Response {}
}
