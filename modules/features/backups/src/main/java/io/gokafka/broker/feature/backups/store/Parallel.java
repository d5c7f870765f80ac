package io.gokafka.broker.feature.backups.store;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.request.ClusterCaller;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;

/** Runs blocking calls concurrently on virtual threads. */
public final class Parallel {
    private Parallel() {}

    /** A blocking call with a result. */
    public interface Call<T, R> {
        /** Handles one item. */
        R run(T item) throws InterruptedException;
    }

    /** The results by item. See {@link #forEach}. */
    public static <T, R> Map<T, R> map(Collection<T> items, int atOnce, Call<T, R> call) throws InterruptedException {
        Map<T, R> results = new ConcurrentHashMap<>();
        forEach(items, atOnce, item -> results.put(item, call.run(item)));
        Map<T, R> ordered = new LinkedHashMap<>();
        items.forEach(item -> ordered.put(item, Objects.requireNonNull(results.get(item))));
        return ordered;
    }

    /** Starts the items in order. After a failure it starts no more, and throws the first failure once the running items have finished. */
    public static <T> void forEach(Collection<T> items, int atOnce, ClusterCaller.Action<T> action)
            throws InterruptedException {
        Queue<T> waiting = new ConcurrentLinkedQueue<>(items);
        Queue<RuntimeException> failures = new ConcurrentLinkedQueue<>();
        List<Thread> threads = IntStream.range(0, Math.min(atOnce, items.size()))
                .mapToObj(_ -> Thread.startVirtualThread(() -> work(waiting, action, failures)))
                .toList();
        try {
            for (Thread thread : threads) {
                thread.join();
            }
        } finally {
            waiting.clear();
            threads.forEach(Thread::interrupt);
        }
        if (!failures.isEmpty()) {
            throw failures.remove();
        }
    }

    private static <T> void work(Queue<T> waiting, ClusterCaller.Action<T> action, Queue<RuntimeException> failures) {
        try {
            for (T item = waiting.poll(); item != null; item = waiting.poll()) {
                action.run(item);
            }
        } catch (InterruptedException e) {
            failures.add(new RequestException(ErrorCode.UNAVAILABLE, "the broker is shutting down"));
        } catch (RuntimeException e) {
            failures.add(e);
        } catch (Error e) {
            failures.add(new IllegalStateException(e)); // a skipped item must not count as done
        }
        waiting.clear();
    }
}
