package io.gokafka.simulation.runtime;

import io.gokafka.common.thread.CpuThreads;
import io.gokafka.simulation.loader.Replaces;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Stand-ins for what starts threads, at once or by a timer. Each thread is a virtual thread of the running process. */
public final class Threads {
    private static final String THREAD = "java.lang.Thread";
    private static final String FUTURE = "java.util.concurrent.CompletableFuture";

    private Threads() {}

    @Replaces(THREAD)
    public static Thread.Builder.OfVirtual ofVirtual() {
        return SimulatedProcess.current().newThread();
    }

    @Replaces(THREAD)
    public static Thread startVirtualThread(Runnable task) {
        return ofVirtual().start(task);
    }

    @Replaces("java.lang.Thread$Builder$OfPlatform")
    public static Thread start(Thread.Builder.OfPlatform builder, Runnable task) {
        return startVirtualThread(task);
    }

    @Replaces("java.util.concurrent.Executors")
    public static ExecutorService newVirtualThreadPerTaskExecutor() {
        return Executors.newThreadPerTaskExecutor(ofVirtual().factory());
    }

    @Replaces(FUTURE)
    public static Executor delayedExecutor(long delay, TimeUnit unit, Executor executor) {
        return task -> SimulatedProcess.current().after(unit.toNanos(delay), () -> executor.execute(task));
    }

    @Replaces(FUTURE)
    public static <T> CompletableFuture<T> orTimeout(CompletableFuture<T> future, long time, TimeUnit unit) {
        return unlessDone(future, unit.toNanos(time), late -> late.completeExceptionally(new TimeoutException()));
    }

    @Replaces(FUTURE)
    public static <T> CompletableFuture<T> completeOnTimeout(
            CompletableFuture<T> future, T value, long time, TimeUnit unit) {
        return unlessDone(future, unit.toNanos(time), late -> late.complete(value));
    }

    /** The broker's own timer has a platform thread, which all brokers of a JVM share. */
    @Replaces("io.gokafka.broker.thread.TimeOuts")
    public static Future<?> in(long nanos, Runnable task) {
        CompletableFuture<Void> cancellation = new CompletableFuture<>();
        SimulatedProcess.Timer timer = SimulatedProcess.current().after(nanos, task);
        var _ = cancellation.whenComplete((_, _) -> timer.cancel());
        return cancellation;
    }

    /** CPU work takes no simulated time, so the caller does it. */
    @Replaces("io.gokafka.common.thread.CpuThreads")
    public static <T> T call(CpuThreads threads, List<?> source, Supplier<T> work) {
        return work.get();
    }

    private static <T> CompletableFuture<T> unlessDone(
            CompletableFuture<T> future, long nanos, Consumer<CompletableFuture<T>> end) {
        if (!future.isDone()) {
            SimulatedProcess.Timer timer =
                    SimulatedProcess.current().after(nanos, () -> startVirtualThread(() -> end.accept(future)));
            var _ = future.whenComplete((_, _) -> timer.cancel());
        }
        return future;
    }
}
