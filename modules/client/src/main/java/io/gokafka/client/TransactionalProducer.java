package io.gokafka.client;

/**
 * Writes records in transactions, each of which takes effect atomically across all partitions. A transaction can include the offsets of the
 * records that were consumed for it, so each input record is processed exactly once, as long as the results are records too.
 *
 * <p><b>Consuming and producing.</b> After a poll, pass the consumer to {@link #begin(Consumer)}, and end the transaction before the next
 * poll. The transaction commits the consumer's offsets; if it does not commit, the consumer rewinds and the next poll returns the same
 * records. The consumer must have a group and auto-commit disabled. If its input is also written in transactions, make it read committed
 * records only.
 *
 * <p><b>Failures.</b> Each of these ends the transaction:
 *
 * <ul>
 *   <li>{@link TransactionAbortedException}: the transaction had no effect. Continue with the next poll, or repeat the work.
 *   <li>{@link ProducerFencedException}: a newer instance has taken over the work, so close this one.
 *   <li>{@link OperationTimeoutException} from {@link Transaction#commit()}: the transaction may have taken effect. Commit again to find
 *       out or, if the consumer is the only input, just continue, since it resumes from the group's committed offsets.
 * </ul>
 *
 * <p><b>Threading.</b> One transaction at a time. Each is confined to one thread, the consumer's if there is one, except that {@link
 * Transaction#send} is thread-safe.
 *
 * {@snippet :
 * void bill(GokafkaClient client) {
 *     ConsumerConfig reading = ConsumerConfig.defaults()
 *             .withGroup("billing")
 *             .withStartFrom(StartFrom.EARLIEST)
 *             .withAutoCommit(false)
 *             .withIsolation(Isolation.READ_COMMITTED);
 *     try (TransactionalProducer producer = client.transactionalProducer(TransactionConfig.of("billing-1"));
 *             Consumer consumer = client.consumer(reading)) {
 *         consumer.subscribe(List.of("orders"));
 *         while (!Thread.currentThread().isInterrupted()) {
 *             List<ConsumerRecord> orders = consumer.poll(Duration.ofSeconds(1));
 *             try (Transaction transaction = producer.begin(consumer)) {
 *                 for (ConsumerRecord order : orders) {
 *                     transaction.send(ProducerRecord.of("bills", "to pay: " + order.valueText()));
 *                 }
 *                 transaction.commit();
 *             } catch (TransactionAbortedException e) {
 *                 System.err.println("the orders are read again: " + e.getMessage());
 *             }
 *         }
 *     }
 * }
 * }
 */
public interface TransactionalProducer extends AutoCloseable {
    /**
     * Begins a write-only transaction. The brokers learn of it with its first record.
     *
     * @throws IllegalStateException if the previous transaction is still open, or the producer is closed
     * @throws ProducerFencedException if a newer instance has taken over
     * @throws OperationTimeoutException if the coordinator could not be reached or is still completing the previous transaction; call this
     *     again
     */
    Transaction begin();

    /**
     * Begins a transaction that processes what the consumer has polled since the previous one. If it has polled nothing and nothing is
     * sent, no broker is contacted.
     *
     * @param consumer a consumer from the same client, with a group and without auto-commit. It also rewinds if this call fails
     * @throws IllegalStateException also if the consumer has no group, or uses auto-commit
     */
    Transaction begin(Consumer consumer);

    /** Aborts any open transaction and closes the producer. Further calls do nothing. */
    @Override
    void close();
}
