package io.gokafka.transport.kafka.api;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

/**
 * Stops a client that does not back off from spinning on a request that keeps failing. The first failures are not delayed, because the
 * client needs to learn of a new leader quickly. There is one instance per connection and kind of request.
 *
 * <p>Thread-safe.
 */
public final class RetryPace {
    private static final int PROMPT_FAILURES = 2;
    private static final int FIRST_DELAY_MILLIS = 16;

    /** The delay doubles this many times, up to 256 ms. */
    private static final int DOUBLINGS = 4;

    private final AtomicInteger failures = new AtomicInteger();

    /** Delays a response if both it and the previous responses were failures. */
    public <R> CompletableFuture<R> pace(CompletableFuture<R> response, Predicate<R> hasFailed) {
        return response.thenCompose(ready -> delayed(ready, delayMillis(hasFailed.test(ready), Integer.MAX_VALUE)));
    }

    /** Completes with the response after this delay, or at once if the delay is not positive. */
    public static <R> CompletableFuture<R> delayed(R response, int millis) {
        return millis <= 0
                ? CompletableFuture.completedFuture(response)
                : new CompletableFuture<R>().completeOnTimeout(response, millis, TimeUnit.MILLISECONDS);
    }

    /**
     * How long to delay a response, in milliseconds.
     *
     * @param hasFailed whether the response has errors and no records
     * @param maxWaitMillis how long the client is willing to wait
     */
    public int delayMillis(boolean hasFailed, int maxWaitMillis) {
        if (!hasFailed) {
            failures.set(0);
            return 0;
        }
        int repeats =
                failures.getAndUpdate(count -> Math.min(count + 1, PROMPT_FAILURES + DOUBLINGS)) - PROMPT_FAILURES;
        return repeats < 0 ? 0 : Math.clamp(maxWaitMillis, 0, FIRST_DELAY_MILLIS << repeats);
    }
}
