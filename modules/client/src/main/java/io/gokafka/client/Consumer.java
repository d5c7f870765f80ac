package io.gokafka.client;

import io.gokafka.api.TopicPartition;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Reads records, either from manually assigned partitions or as a member of a group that divides up the partitions of its topics.
 *
 * <p><b>Delivery.</b> Each partition's records arrive in offset order. Within a group, delivery is at least once: after a crash, records
 * that were returned but not committed are delivered again.
 *
 * <p><b>Threading.</b> Not thread-safe, except for {@link #wakeup}. Poll often, because a group's rebalances happen inside {@link #poll}.
 * Prefetching and heartbeats run on background threads.
 *
 * <p><b>Failures.</b> Broker failures and leader changes are retried silently. If retries keep failing for the operation timeout, {@code
 * poll} throws {@link OperationTimeoutException}, and may be called again. Non-retriable errors are thrown as {@link
 * io.gokafka.api.request.RequestException}. A blocking call whose thread is interrupted throws {@link
 * java.util.concurrent.CancellationException} and leaves the interrupt flag set.
 *
 * {@snippet :
 * void process(GokafkaClient client) {
 *     ConsumerConfig config = ConsumerConfig.defaults().withGroup("billing").withStartFrom(StartFrom.EARLIEST);
 *     try (Consumer consumer = client.consumer(config)) {
 *         consumer.subscribe(List.of("orders"));
 *         while (!Thread.currentThread().isInterrupted()) {
 *             for (ConsumerRecord record : consumer.poll(Duration.ofSeconds(1))) {
 *                 System.out.println(record.offset() + " " + record.valueText());
 *             }
 *         }
 *     }
 * }
 *
 * List<ConsumerRecord> firstOnes(GokafkaClient client) {
 *     TopicPartition partition = new TopicPartition("orders", 0);
 *     try (Consumer consumer = client.consumer(ConsumerConfig.defaults())) {
 *         consumer.assign(List.of(partition));
 *         consumer.seekToBeginning(List.of(partition));
 *         return consumer.poll(Duration.ofSeconds(5));
 *     }
 * }
 * }
 */
public interface Consumer extends AutoCloseable {
    /**
     * Joins the group, which divides the partitions of these topics among its members. Replaces any earlier subscription.
     *
     * @throws IllegalStateException if the consumer has no group, or has manually assigned partitions
     */
    void subscribe(Collection<String> topics);

    /** Like {@link #subscribe(Collection)}, with a listener. */
    void subscribe(Collection<String> topics, RebalanceListener listener);

    /**
     * Reads these partitions without joining a group, although the group's offsets are used if one is configured. Replaces any earlier
     * assignment, keeping the position of partitions that remain.
     *
     * @throws IllegalStateException if the consumer has subscribed to topics
     */
    void assign(Collection<TopicPartition> partitions);

    /** The partitions that are currently assigned. */
    Set<TopicPartition> assignment();

    /**
     * Returns records as soon as any are available, or an empty list after the timeout. A rebalance may make it take longer.
     *
     * @param timeout how long to wait, 0 or more
     * @throws io.gokafka.api.request.RequestException with code {@code OFFSET_OUT_OF_RANGE} if an assigned partition does not have the
     *     offset passed to {@link #seek}, or with another code for other non-retriable errors
     */
    List<ConsumerRecord> poll(Duration timeout);

    /** Makes the current or next poll return early. May be called from any thread. */
    void wakeup();

    /**
     * Commits the offsets of everything polled so far, skipping deleted topics. The commit is durable when this returns.
     *
     * @throws IllegalStateException if the consumer has no group
     * @throws io.gokafka.api.request.RequestException with code {@code UNKNOWN_MEMBER}, {@code FENCED_MEMBER_EPOCH} or {@code
     *     STALE_MEMBER_EPOCH} if the partitions were reassigned in the meantime, in which case keep polling
     */
    void commit();

    /**
     * Like {@link #commit()}, but commits the given offsets, each of which is the next one to read.
     *
     * @throws io.gokafka.api.request.RequestException also with code {@code UNKNOWN_TOPIC} or {@code UNKNOWN_PARTITION} if a partition does
     *     not exist, in which case the other offsets are still committed
     */
    void commit(Map<TopicPartition, Long> offsets);

    /**
     * Seeks to an offset, 0 or more, which the next poll validates.
     *
     * @throws IllegalStateException if the partition is not assigned
     */
    void seek(TopicPartition partition, long offset);

    /** Seeks to the first available record. */
    void seekToBeginning(Collection<TopicPartition> partitions);

    /** Seeks to just after the last record. */
    void seekToEnd(Collection<TopicPartition> partitions);

    /**
     * The offset after the last record that a poll has returned or skipped. Blocks until it is known.
     *
     * @throws OperationTimeoutException if it could not be determined
     */
    long position(TopicPartition partition);

    /** The {@link #position} of each assigned partition whose position is known. Does not block. */
    Map<TopicPartition, Long> knownPositions();

    /**
     * Commits if auto-commit is enabled, and leaves the group, within a few seconds at most. Failures are not reported, since the group
     * notices a missing member on its own. Further calls do nothing.
     */
    @Override
    void close();
}
