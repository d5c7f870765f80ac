package io.gokafka.broker.feature.transaction;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.JoinTransaction;
import io.gokafka.api.request.ProducerIdentity;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Batches the partitions that are added to a transaction while an earlier addition is in flight. Otherwise a producer that writes to a
 * hundred partitions would wait for a hundred consecutive writes.
 *
 * <p>Threading: thread-safe.
 */
final class JoinQueue {
    private final Function<JoinTransaction, CompletableFuture<JoinTransaction.Result>> join;

    /** The waiting requests, by producer. A producer has an entry while one of its requests is in flight. */
    private final Map<Producer, List<Waiting>> queues = new HashMap<>();

    private record Producer(String transactionalId, ProducerIdentity identity) {}

    private record Waiting(JoinTransaction request, CompletableFuture<JoinTransaction.Result> response) {}

    /**
     * Creates an empty queue.
     *
     * @param join adds partitions to a transaction
     */
    JoinQueue(Function<JoinTransaction, CompletableFuture<JoinTransaction.Result>> join) {
        this.join = join;
    }

    /** Adds a request's partitions, possibly together with others. */
    CompletableFuture<JoinTransaction.Result> add(JoinTransaction request) {
        Producer producer = new Producer(request.transactionalId(), request.producer());
        Waiting waiting = new Waiting(request, new CompletableFuture<>());
        synchronized (queues) {
            List<Waiting> queue = queues.get(producer);
            if (queue != null) {
                queue.add(waiting);
                return waiting.response;
            }
            queues.put(producer, new ArrayList<>());
        }
        run(producer, List.of(waiting));
        return waiting.response;
    }

    private void run(Producer producer, List<Waiting> together) {
        var _ = join.apply(merge(producer, together)).whenComplete((result, fault) -> {
            if (fault != null) {
                together.forEach(each -> each.response.completeExceptionally(fault));
            } else if (result.failures().isEmpty() || together.size() == 1) {
                together.forEach(each -> each.response.complete(result));
            } else {
                together.forEach(this::runAlone); // one rejected partition would fail all the others
            }
            List<Waiting> next = next(producer);
            if (!next.isEmpty()) {
                run(producer, next);
            }
        });
    }

    private void runAlone(Waiting waiting) {
        var _ = join.apply(waiting.request).whenComplete((result, fault) -> {
            if (fault == null) {
                waiting.response.complete(result);
            } else {
                waiting.response.completeExceptionally(fault);
            }
        });
    }

    private List<Waiting> next(Producer producer) {
        synchronized (queues) {
            List<Waiting> next = queues.getOrDefault(producer, List.of());
            if (next.isEmpty()) {
                queues.remove(producer);
            } else {
                queues.put(producer, new ArrayList<>());
            }
            return next;
        }
    }

    private static JoinTransaction merge(Producer producer, List<Waiting> together) {
        if (together.size() == 1) {
            return together.getFirst().request;
        }
        List<TopicPartition> partitions = together.stream()
                .flatMap(each -> each.request.partitions().stream())
                .distinct()
                .toList();
        return new JoinTransaction(producer.transactionalId, producer.identity, partitions, Optional.empty(), false);
    }
}
