package io.gokafka.client;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.CommittedOffset;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * A transaction of a {@link TransactionalProducer}, whose documentation covers failures and threading. Closing an uncommitted transaction
 * aborts it.
 *
 * {@snippet :
 * void transfer(TransactionalProducer producer, String from, String to) {
 *     try (Transaction transaction = producer.begin()) {
 *         transaction.send(ProducerRecord.of("accounts", from, "-10"));
 *         transaction.send(ProducerRecord.of("accounts", to, "+10"));
 *         transaction.commit();
 *     }
 * }
 * }
 */
public interface Transaction extends AutoCloseable {
    /**
     * Sends a record, like {@link Producer#send}. There is no need to wait for the future, because {@link #commit} does so and fails if the
     * record could not be written.
     *
     * @return the record's position; the record takes effect only when the transaction commits
     * @throws IllegalStateException if the transaction has ended
     */
    CompletableFuture<RecordMetadata> send(ProducerRecord record);

    /**
     * Commits a group's offsets as part of the transaction. This is not needed for the consumer that was passed to {@code begin}.
     *
     * @param group a group without members, such as one whose consumers use manual assignment
     * @param offsets the next offset to read in each partition, 0 or more
     * @throws IllegalStateException if the transaction has ended
     * @throws io.gokafka.api.request.RequestException if the offsets are rejected, after which the transaction cannot be committed
     * @throws OperationTimeoutException if the group's coordinator could not be reached, after which the transaction cannot be committed
     */
    void commitOffsets(String group, Map<TopicPartition, Long> offsets);

    /** Like {@link #commitOffsets}, for offsets with metadata. */
    void commitOffsetsWithMetadata(String group, Map<TopicPartition, CommittedOffset> offsets);

    /**
     * Waits for all records to be written, and commits the transaction. The commit is durable when this returns, and read-committed
     * consumers see the records shortly afterward.
     *
     * @throws TransactionAbortedException if a record or offset could not be written or the transaction timed out, so that it has no effect
     * @throws ProducerFencedException if a newer instance has taken over. The transaction has no effect, unless an earlier response was
     *     lost
     * @throws OperationTimeoutException if the outcome is unknown. Call this again to find out, or {@link #close} to move on without
     *     knowing
     * @throws IllegalStateException if the transaction has ended
     */
    void commit();

    /**
     * Aborts the transaction, discarding any unsent records. This succeeds even if brokers are unreachable, since they either learn of it
     * later or abort the transaction when it times out.
     *
     * @throws IllegalStateException if the transaction has ended
     */
    void abort();

    /** Aborts the transaction unless it has ended, or {@link #commit} left its outcome unknown. */
    @Override
    void close();
}
