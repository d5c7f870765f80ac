package io.gokafka.broker.feature.share;

import io.gokafka.api.request.Failure;
import io.gokafka.api.request.RequestException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;

/**
 * Combines the requests of concurrent workers that each handle one job. A request goes out at once if none is in flight for its key, and
 * otherwise with the next batch, so the busier the workers are, the less each job costs.
 *
 * <p>Threading: thread-safe; {@link #ask} blocks. Batches are sent on virtual threads.
 *
 * @param <K> what the requests of a batch have in common
 */
final class RequestBatcher<K, Q, R> {
    private static final int MAX_BATCH = 256;

    /** Sends one batch in bounded time, and returns a response for each request. An exception fails them all. */
    interface Sender<K, Q, R> {
        List<R> send(K key, List<Q> requests) throws InterruptedException;
    }

    private record Waiting<Q, R>(Q request, CompletableFuture<R> response) {}

    private final Sender<K, Q, R> sender;
    private final Function<Throwable, Failure> failures;

    /** Has an entry for each key with a request in flight. */
    private final Map<K, Queue<Waiting<Q, R>>> waiting = new HashMap<>();

    RequestBatcher(Sender<K, Q, R> sender, Function<Throwable, Failure> failures) {
        this.sender = sender;
        this.failures = failures;
    }

    /** Throws {@link RequestException}. */
    R ask(K key, Q request) throws InterruptedException {
        Waiting<Q, R> own = new Waiting<>(request, new CompletableFuture<>());
        if (!startsNow(key, own)) {
            try {
                return own.response.get();
            } catch (ExecutionException e) {
                throw failures.apply(e).toException();
            }
        }
        try {
            return sender.send(key, List.of(request)).getFirst();
        } finally {
            List<Waiting<Q, R>> batch = next(key);
            if (!batch.isEmpty()) {
                Thread.ofVirtual().name("job-batches").start(() -> sendAll(key, batch));
            }
        }
    }

    private synchronized boolean startsNow(K key, Waiting<Q, R> request) {
        Queue<Waiting<Q, R>> queue = waiting.putIfAbsent(key, new ArrayDeque<>());
        if (queue != null) {
            queue.add(request);
        }
        return queue == null;
    }

    /** An empty result ends the caller's turn. */
    private synchronized List<Waiting<Q, R>> next(K key) {
        Queue<Waiting<Q, R>> queue = Objects.requireNonNull(waiting.get(key));
        List<Waiting<Q, R>> batch = new ArrayList<>();
        while (batch.size() < MAX_BATCH && !queue.isEmpty()) {
            batch.add(queue.remove());
        }
        if (batch.isEmpty()) {
            waiting.remove(key);
        }
        return batch;
    }

    private void sendAll(K key, List<Waiting<Q, R>> first) {
        for (List<Waiting<Q, R>> batch = first; !batch.isEmpty(); batch = next(key)) {
            try {
                List<R> responses =
                        sender.send(key, batch.stream().map(Waiting::request).toList());
                for (int i = 0; i < batch.size(); i++) {
                    batch.get(i).response.complete(responses.get(i));
                }
            } catch (Throwable e) { // always complete the futures, because callers are waiting
                batch.forEach(each -> each.response.completeExceptionally(e));
            }
        }
    }
}
