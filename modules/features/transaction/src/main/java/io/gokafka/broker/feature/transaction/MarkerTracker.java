package io.gokafka.broker.feature.transaction;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.TransactionState;
import io.gokafka.api.request.WriteMarkers.Marker;
import io.gokafka.broker.coordinator.TopicMark;
import io.gokafka.broker.coordinator.TopicView;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Tracks the transactions whose markers are being written, or were written recently.
 *
 * <p>Completion is remembered here, and only stored with the producer's next change or after a delay, so the next transaction need not wait
 * for that write. A coordinator that takes over in between sends the markers again, which is harmless.
 *
 * <p>Threading: thread-safe.
 */
final class MarkerTracker {
    /** A placeholder for a transaction number. */
    private static final long WHICHEVER_IS_OPEN = 0;

    private final MarkerSender sender;
    private final TopicView topics;
    private final LongSupplier leading;
    private final Map<String, End> ends = new ConcurrentHashMap<>();

    /** The markers of one transaction, sent by the coordinator of one term. */
    private record End(long number, long term, CompletableFuture<Void> written) {
        /** Whether the other end needs no markers, because it is this one or was already sent. */
        boolean covers(End other) {
            return number == other.number && (term == other.term || written.isDone());
        }
    }

    /**
     * Starts empty.
     *
     * @param leading the term in which this replica is the leader, or 0
     */
    MarkerTracker(MarkerSender sender, TopicView topics, LongSupplier leading) {
        this.sender = sender;
        this.topics = topics;
        this.leading = leading;
    }

    /**
     * Sends the markers for a transaction whose outcome is committed, unless they are already in flight.
     *
     * @return a future that completes once all are written, which may be never if another coordinator takes over
     */
    CompletableFuture<Void> sendMarkers(TransactionalProducer producer) {
        long term = leading.getAsLong();
        if (!producer.isEnding() || term == 0) {
            return CompletableFuture.completedFuture(null);
        }
        End begun = new End(producer.number(), term, new CompletableFuture<>());
        End current = ends.compute(
                producer.transactionalId(), (_, last) -> last != null && last.covers(begun) ? last : begun);
        if (current.equals(begun)) {
            CompletableFuture<?>[] taken = producer.partitions().entrySet().stream()
                    .map(e -> send(producer, e.getKey(), e.getValue(), term))
                    .toArray(CompletableFuture<?>[]::new);
            var _ = CompletableFuture.allOf(taken).thenRun(() -> begun.written.complete(null));
        }
        return current.written;
    }

    /**
     * Waits briefly for all of a transaction's markers. Producers retry constantly while a partition is down, so a wait must leave nothing
     * behind.
     */
    CompletableFuture<Void> await(TransactionalProducer producer, long nanos) {
        return CompletableFuture.anyOf(
                        sendMarkers(producer),
                        new CompletableFuture<Void>().completeOnTimeout(null, nanos, TimeUnit.NANOSECONDS))
                .thenAccept(_ -> {});
    }

    /** The producer's effective state. A transaction whose markers are all written has ended, even if that is not stored yet. */
    TransactionalProducer seen(TransactionalProducer producer) {
        return areMarkersWritten(producer) ? producer.ended() : producer;
    }

    /** Whether all markers are written. */
    boolean areMarkersWritten(TransactionalProducer producer) {
        End end = producer.isEnding() ? ends.get(producer.transactionalId()) : null;
        return end != null && end.number == producer.number() && end.written.isDone();
    }

    /** Forgets transactions that are stored as complete, or have been superseded. */
    void forgetStored(TransactionsState state) {
        ends.entrySet()
                .removeIf(each -> state.producer(each.getKey())
                        .filter(p -> p.isEnding() && p.number() == each.getValue().number)
                        .isEmpty());
    }

    /**
     * Sends a partition's marker, unless its topic was deleted. A new topic with the same name may still have records from the transaction,
     * if its leader learned of it before this broker did. There, the marker ends an open transaction, and is not written if there is none.
     */
    private CompletableFuture<Void> send(
            TransactionalProducer producer, TopicPartition partition, TopicMark topic, long term) {
        return send(producer, partition, topic, term, producer.number())
                .thenCompose(_ -> topics.isGone(topic)
                        ? successor(partition)
                                .map(later -> send(producer, partition, later, term, WHICHEVER_IS_OPEN))
                                .orElseGet(() -> CompletableFuture.completedFuture(null))
                        : CompletableFuture.completedFuture(null));
    }

    private Optional<TopicMark> successor(TopicPartition partition) {
        return topics.partitionCount(partition.topic()).orElse(0) > partition.partition()
                ? topics.mark(partition.topic())
                : Optional.empty();
    }

    private CompletableFuture<Void> send(
            TransactionalProducer producer, TopicPartition partition, TopicMark topic, long term, long number) {
        Marker marker = new Marker(
                partition,
                Optional.of(topic.id()),
                producer.inMarkers(),
                producer.state() == TransactionState.COMMITTING,
                Math.toIntExact(term),
                number);
        return sender.send(marker, () -> leading.getAsLong() == term, () -> topics.isGone(topic));
    }
}
