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
 * The stored state of a transactional producer and its last transaction.
 *
 * @param transactionalId its transactional ID
 * @param identity its ID and epoch; while a transaction is ending, those that it will continue with
 * @param previous its previous identity, kept while a request with it may be a retry: until it begins a transaction or another instance
 *     takes over
 * @param timeoutMillis how long a transaction may stay open before it is aborted
 * @param state the state of its last transaction
 * @param number the number of its last transaction; 0 before the first
 * @param started when that transaction began, in epoch milliseconds
 * @param partitions the transaction's partitions until it has ended, each with the topic that had the name when it was added
 * @param lastUse when the producer was last active, in epoch milliseconds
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
    /** The last epoch that a producer gets, which leaves one more to fence it with. */
    static final short LAST_EPOCH = Short.MAX_VALUE - 1;

    public TransactionalProducer {
        partitions = partitions.isEmpty() // the common case
                ? Collections.emptySortedMap()
                : Collections.unmodifiableSortedMap(new TreeMap<>(partitions));
    }

    /** A newly started instance, without a transaction. */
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

    /** Adds partitions to the transaction, beginning one if none is open. */
    TransactionalProducer joined(Map<TopicPartition, TopicMark> more, long now) {
        boolean isOpen = state == TransactionState.ONGOING;
        SortedMap<TopicPartition, TopicMark> all = new TreeMap<>(partitions);
        more.forEach((partition, topic) -> { // a topic whose name was reused is gone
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

    /** Decides the transaction's outcome. One without partitions completes immediately. */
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

    /** Completes the transaction once all markers are written. */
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

    /** Whether the outcome is decided and the markers are being written. */
    boolean isEnding() {
        return state == TransactionState.COMMITTING || state == TransactionState.ABORTING;
    }

    /** Whether there is a transaction that has not ended everywhere. */
    boolean isOpen() {
        return state == TransactionState.ONGOING || isEnding();
    }

    /** When the open transaction began, or -1 if there is none. */
    long openSince() {
        return isOpen() ? started : -1;
    }

    /**
     * The identity for markers, which is the one that the producer continues with. If that has a new ID, markers carry the old one that the
     * partitions know, with its last epoch, so that records still in flight are rejected.
     */
    ProducerIdentity inMarkers() {
        return previous.filter(before -> before.id() != identity.id())
                .map(before -> new ProducerIdentity(before.id(), (short) (before.epoch() + 1)))
                .orElse(identity);
    }
}
