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
 * The ends of transactions that partitions are being told of, or have been told of lately.
 *
 * <p>That all partitions know of an end is remembered here, and only stored with the producer's next change or some time later: so the next transaction
 * need not wait for that. A coordinator that takes over in between tells the partitions once more, which changes nothing there.
 *
 * <p>Threading: safe for use by several threads.
 */
final class Ends {
    /** In the place of a transaction's number. */
    private static final long WHICHEVER_IS_OPEN = 0;

    private final MarkerSender sender;
    private final TopicView topics;
    private final LongSupplier leading;
    private final Map<String, End> ends = new ConcurrentHashMap<>();

    /** One transaction's end, told by the coordinator of one term. */
    private record End(long number, long term, CompletableFuture<Void> told) {
        /** Whether the partitions need not be told of the other one, which is the same or was told already. */
        boolean covers(End other) {
            return number == other.number && (term == other.term || told.isDone());
        }
    }

    /**
     * Without any.
     *
     * @param leading the term in which this replica leads; 0 when it does not
     */
    Ends(MarkerSender sender, TopicView topics, LongSupplier leading) {
        this.sender = sender;
        this.topics = topics;
        this.leading = leading;
    }

    /**
     * Tells the partitions of a producer's transaction, whose outcome is committed, unless that is under way.
     *
     * @return completes when they all know; it may never do so once another coordinator has taken over
     */
    CompletableFuture<Void> tell(TransactionalProducer producer) {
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
            var _ = CompletableFuture.allOf(taken).thenRun(() -> begun.told.complete(null));
        }
        return current.told;
    }

    /**
     * Waits until all partitions know of the end of a producer's transaction, but not for long. Producers ask again and again while a partition is
     * down, which leaves nothing behind here.
     */
    CompletableFuture<Void> await(TransactionalProducer producer, long nanos) {
        return CompletableFuture.anyOf(
                        tell(producer),
                        new CompletableFuture<Void>().completeOnTimeout(null, nanos, TimeUnit.NANOSECONDS))
                .thenAccept(_ -> {});
    }

    /** The producer as it is: a transaction that all partitions know the end of has ended, whether that is stored or not. */
    TransactionalProducer seen(TransactionalProducer producer) {
        return isTold(producer) ? producer.ended() : producer;
    }

    /** Whether all partitions know of the end. */
    boolean isTold(TransactionalProducer producer) {
        End end = producer.isEnding() ? ends.get(producer.transactionalId()) : null;
        return end != null && end.number == producer.number() && end.told.isDone();
    }

    /** Forgets the ends of transactions that are stored as ended, or were followed by others. */
    void forgetStored(TransactionsState state) {
        ends.entrySet()
                .removeIf(each -> state.producer(each.getKey())
                        .filter(p -> p.isEnding() && p.number() == each.getValue().number)
                        .isEmpty());
    }

    /**
     * Tells a partition, or nobody when its topic was deleted. A later topic of the name may have records of the transaction all the same, if the
     * partition's leader has heard of it before this broker: what is open there is ended, and nothing is written where nothing is.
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
