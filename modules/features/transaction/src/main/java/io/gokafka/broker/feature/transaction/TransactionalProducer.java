package io.gokafka.broker.feature.transaction;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.ProducerIdentity;
import io.gokafka.api.request.TransactionState;
import io.gokafka.broker.coordinator.TopicMark;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A producer with a transactional id, and its last transaction: all that is stored of it.
 *
 * @param transactionalId its name
 * @param identity what it is; while a transaction is being ended, what it goes on as
 * @param previous what it was before, while a request that names this may be a repetition: until it has begun a transaction, or another instance has
 *     taken over
 * @param timeoutMillis after how long an open transaction is aborted
 * @param state what its last transaction is doing
 * @param number the number of its last transaction; 0 before the first
 * @param started when that began, milliseconds since 1970
 * @param partitions what belongs to it, until it has ended; each with the topic that had the name then
 * @param lastUse when the producer did something last, milliseconds since 1970
 */
public record TransactionalProducer(
        String transactionalId,
        ProducerIdentity identity,
        Optional<ProducerIdentity> previous,
        long timeoutMillis,
        TransactionState state,
        long number,
        long started,
        SortedMap<TopicPartition, TopicMark> partitions,
        long lastUse) {
    /** The last epoch that a producer gets. One higher epoch is left, by which it can be refused. */
    static final short LAST_EPOCH = Short.MAX_VALUE - 1;

    public TransactionalProducer {
        partitions = partitions.isEmpty() // as most are
                ? Collections.emptySortedMap()
                : Collections.unmodifiableSortedMap(new TreeMap<>(partitions));
    }

    /** Of an instance that begins, without a transaction. */
    TransactionalProducer begun(
            ProducerIdentity as, Optional<ProducerIdentity> before, long newTimeoutMillis, long now) {
        return new TransactionalProducer(
                transactionalId,
                as,
                before,
                newTimeoutMillis,
                TransactionState.EMPTY,
                number,
                started,
                Collections.emptySortedMap(),
                now);
    }

    /** With more partitions in its transaction, which begins if none is open. */
    TransactionalProducer joined(Map<TopicPartition, TopicMark> more, long now) {
        boolean isOpen = state == TransactionState.ONGOING;
        SortedMap<TopicPartition, TopicMark> all = new TreeMap<>(partitions);
        more.forEach((partition, topic) -> { // a topic that another has taken the name of is gone
            all.entrySet()
                    .removeIf(e -> e.getKey().topic().equals(partition.topic())
                            && !e.getValue().id().equals(topic.id()));
            all.put(partition, topic);
        });
        return new TransactionalProducer(
                transactionalId,
                identity,
                isOpen ? previous : Optional.empty(),
                timeoutMillis,
                TransactionState.ONGOING,
                isOpen ? number : Math.max(number + 1, now),
                isOpen ? started : now,
                all,
                now);
    }

    /** With the outcome of its transaction decided. What belongs to no partition has ended at once. */
    TransactionalProducer decided(boolean commits, ProducerIdentity next, Optional<ProducerIdentity> before, long now) {
        TransactionalProducer ending = new TransactionalProducer(
                transactionalId,
                next,
                before,
                timeoutMillis,
                commits ? TransactionState.COMMITTING : TransactionState.ABORTING,
                number,
                started,
                partitions,
                now);
        return partitions.isEmpty() ? ending.ended() : ending;
    }

    /** Once all partitions know the outcome. */
    TransactionalProducer ended() {
        return new TransactionalProducer(
                transactionalId,
                identity,
                previous,
                timeoutMillis,
                state == TransactionState.COMMITTING ? TransactionState.COMMITTED : TransactionState.ABORTED,
                number,
                started,
                Collections.emptySortedMap(),
                lastUse);
    }

    /** Whether the outcome is decided, and partitions are being told. */
    boolean isEnding() {
        return state == TransactionState.COMMITTING || state == TransactionState.ABORTING;
    }

    /** Whether there is a transaction that has not ended everywhere. */
    boolean isOpen() {
        return state == TransactionState.ONGOING || isEnding();
    }

    /** When its transaction began; -1 when none is open. */
    long openSince() {
        return isOpen() ? started : -1;
    }

    /**
     * The identity that markers have: the one with which the producer goes on. If that has a new id, markers have the old one, which the partitions
     * know, with its last epoch: so records that are still on their way are refused.
     */
    ProducerIdentity inMarkers() {
        return previous.filter(before -> before.id() != identity.id())
                .map(before -> new ProducerIdentity(before.id(), (short) (before.epoch() + 1)))
                .orElse(identity);
    }
}
