package io.gokafka.storage.rocksdb.common;

import io.gokafka.common.time.Deadline;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs RocksDB calls that may block on the disk. A virtual thread that blocks in native code pins its carrier, and there is only one
 * carrier per processor, so a slow disk would soon stall every virtual thread in the process.
 *
 * <p>Most calls are served from memory and cost less than a handoff to another thread, so they normally run inline. Once slow calls have
 * pinned all carriers, {@link Carriers} adds more, and new calls go to platform threads until the slow ones return.
 *
 * <p>A call must not wait for other threads or make a nested call through this class. Its exceptions propagate to the caller.
 *
 * <p>Thread-safe.
 */
public final class NativeCalls {
    /** A call into native code. */
    public interface Call<T extends @Nullable Object, E extends Exception> {
        T run() throws E;
    }

    /** How long calls keep going to platform threads after all carriers were last seen pinned. */
    private static final Duration WARY_TIME = Duration.ofMillis(200);
    /** Enough to keep a disk busy. */
    private static final int THREADS = 64;

    /** Static, because the whole process shares the carriers. */
    private static final Carriers CARRIERS = Carriers.watched(NativeCalls::beWary);

    private static final Executor POOL = pool("rocksdb-call-", THREADS);

    private static volatile Deadline waryUntil = Deadline.in(Duration.ZERO);

    private NativeCalls() {}

    private static Executor pool(String name, int threads) {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                threads,
                threads,
                10,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(), // bounded by the number of blocked callers
                Thread.ofPlatform().daemon().name(name, 0).factory());
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    private static void beWary() {
        waryUntil = Deadline.in(WARY_TIME);
    }

    /** Runs a call that takes microseconds unless it has to wait for the disk. */
    public static <T extends @Nullable Object, E extends Exception> T call(Call<T, E> call) throws E {
        if (!Thread.currentThread().isVirtual()) {
            return call.run();
        }
        if (!waryUntil.passed()) {
            return new HandedCall<>(call).runOn(POOL);
        }
        CARRIERS.hold();
        try {
            return call.run();
        } finally {
            CARRIERS.release();
        }
    }

    /** Runs a long call, which may wait for other threads. A virtual thread hands it to a dedicated platform thread. */
    public static <T extends @Nullable Object, E extends Exception> T callApart(Call<T, E> call) throws E {
        return Thread.currentThread().isVirtual()
                ? new HandedCall<>(call)
                        .runOn(task ->
                                Thread.ofPlatform().daemon().name("rocksdb").start(task))
                : call.run();
    }
}
