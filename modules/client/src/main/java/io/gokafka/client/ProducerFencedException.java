package io.gokafka.client;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when a newer producer with the same transactional ID has taken over. The open transaction has no effect, and this producer is
 * unusable, so close it. If you did not expect this, two programs are using the same ID.
 *
 * {@snippet :
 * void run(TransactionalProducer producer, ProducerRecord record) {
 *     try (Transaction transaction = producer.begin()) {
 *         transaction.send(record);
 *         transaction.commit();
 *     } catch (ProducerFencedException e) {
 *         producer.close(); // the other one goes on
 *     }
 * }
 * }
 */
public final class ProducerFencedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with a message that names the producer, and the broker's error as its cause. */
    public ProducerFencedException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
