package io.gokafka.benchmarks.jobs;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The threads of a load, with a count of what they have done. The first failure fails the measurement.
 *
 * <p>Threading: any thread may count and report failures. The rest is for one thread.
 */
final class Crew implements AutoCloseable {
    private static final Duration STALL = Duration.ofMinutes(1);

    /** Runs until {@link #isClosed}. It may be interrupted then. */
    interface Task {
        void run() throws IOException, InterruptedException;
    }

    private final List<Thread> threads = new ArrayList<>();
    private final AtomicLong done = new AtomicLong();
    private final AtomicReference<@Nullable Exception> failure = new AtomicReference<>();
    private volatile boolean isClosed;

    void start(Thread.Builder kind, Task task) {
        threads.add(kind.start(() -> {
            try {
                task.run();
            } catch (IOException | InterruptedException | RuntimeException e) {
                fail(e);
            }
        }));
    }

    void count() {
        done.incrementAndGet();
    }

    long done() {
        return done.get();
    }

    /** Null stands for success, as in Kafka's callbacks. */
    void fail(@Nullable Exception why) {
        failure.compareAndSet(null, why);
    }

    boolean isClosed() {
        return isClosed;
    }

    void check() throws IOException {
        Exception why = failure.get();
        if (why != null) {
            throw new IOException("a client has failed: " + why, why);
        }
    }

    /** Waits until the count has reached a number. */
    void await(long count) throws IOException, InterruptedException {
        long seen = -1;
        long seenAt = 0;
        for (long now = done(); now < count; now = done()) {
            check();
            if (now > seen) {
                seen = now;
                seenAt = System.nanoTime();
            } else if (System.nanoTime() - seenAt > STALL.toNanos()) {
                throw new IOException((count - now) + " jobs have not arrived for " + STALL.toSeconds() + " s");
            }
            Thread.sleep(5);
        }
    }

    /** An interrupt closes a virtual thread's socket, which ends its waiting request. */
    @Override
    public void close() {
        isClosed = true;
        threads.stream().filter(Thread::isVirtual).forEach(Thread::interrupt);
        try {
            for (Thread thread : threads) {
                thread.join();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // the threads end by themselves
        }
    }
}
