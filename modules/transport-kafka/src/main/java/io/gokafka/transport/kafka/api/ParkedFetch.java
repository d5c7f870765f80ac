package io.gokafka.transport.kafka.api;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * The future response to a fetch, whose wait for records can be cut short.
 *
 * <p>Safe for use by several threads.
 *
 * @param <T> the response
 */
public final class ParkedFetch<T> extends CompletableFuture<T> {
    private final CompletableFuture<Boolean> hurried = new CompletableFuture<>();

    /** Sets what ends the wait. The action runs on a virtual thread of its own, and only while there is no response. */
    public void onHurry(Runnable endWait) {
        var _ = hurried.thenRun(() -> {
            if (!isDone()) {
                Thread.startVirtualThread(endWait);
            }
        });
    }

    /** Has the fetch respond with whatever there is, after a delay. */
    public void hurry(Duration after) {
        var _ = hurried.completeOnTimeout(true, after.toNanos(), TimeUnit.NANOSECONDS);
    }
}
