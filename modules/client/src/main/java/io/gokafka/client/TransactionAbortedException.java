package io.gokafka.client;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when a transaction could not be committed and was aborted instead. It had no effect, and can be retried. The message and the cause
 * say why.
 *
 * {@snippet :
 * boolean paid(TransactionalProducer producer, ProducerRecord payment) {
 *     try (Transaction transaction = producer.begin()) {
 *         transaction.send(payment);
 *         transaction.commit();
 *         return true;
 *     } catch (TransactionAbortedException e) {
 *         return false;
 *     }
 * }
 * }
 */
public final class TransactionAbortedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with the reason and the underlying failure. */
    public TransactionAbortedException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
