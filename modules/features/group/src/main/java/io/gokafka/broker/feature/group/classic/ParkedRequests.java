package io.gokafka.broker.feature.group.classic;

import io.gokafka.api.request.RequestException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * All parked joins and syncs, so that they can be failed when leadership is lost. They are kept outside the groups because the state's
 * thread may never run again.
 *
 * <p>Threading: thread-safe.
 */
public final class ParkedRequests {
    private final Map<Long, CompletableFuture<?>> waiting = new ConcurrentHashMap<>();
    private final AtomicLong next = new AtomicLong();

    /** Tracks a response until it completes. */
    public <T> CompletableFuture<T> add(CompletableFuture<T> response) {
        if (!response.isDone()) {
            long number = next.getAndIncrement();
            waiting.put(number, response);
            var _ = response.whenComplete((result, failure) -> waiting.remove(number));
        }
        return response;
    }

    /** The number of parked requests. */
    public int count() {
        return waiting.size();
    }

    /** Fails all parked requests. */
    public void failAll(RequestException why) {
        waiting.values().forEach(response -> response.completeExceptionally(why));
    }
}
