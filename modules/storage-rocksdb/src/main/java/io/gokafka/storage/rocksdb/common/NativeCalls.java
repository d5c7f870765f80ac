package io.gokafka.storage.rocksdb.common;

import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Makes calls into RocksDB that may have to wait for the disk. A virtual thread that waits in native code holds its carrier, of which
 * there are as many as processors: a slow disk would soon stop all virtual threads of the process. Most calls find what they need in
 * memory, and handing one to another thread costs more than the call. So calls are made where they come from, until all carriers are held by
 * some that take long: then {@link Carriers} makes up for these, and as long as they last, all others are handed to platform threads.
 *
 * <p>A call must not wait for other threads, nor make another one by this class. What it throws is thrown here.
 *
 * <p>For any number of threads.
 */
public final class NativeCalls {
    /** A call into native code. */
    public interface Call<T extends @Nullable Object, E extends Exception> {
        T run() throws E;
    }

    /** For so long after all carriers were held, all calls are handed over. */
    private static final long WARY_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
    /** Enough to keep a disk busy. */
    private static final int THREADS = 64;

    /** As carriers are the process's, so are these. */
    private static final Carriers CARRIERS = Carriers.watched(NativeCalls::beWary);

    private static final Executor POOL = pool("rocksdb-call-", THREADS);

    /** Few, because each large read also takes native memory. */
    private static final Executor LARGE_READS = pool("rocksdb-read-", 4);

    private static volatile long waryUntil = System.nanoTime();

    private NativeCalls() {}

    private static Executor pool(String name, int threads) {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                threads,
                threads,
                10,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(), // of callers who wait
                Thread.ofPlatform().daemon().name(name, 0).factory());
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    private static void beWary() {
        waryUntil = System.nanoTime() + WARY_NANOS;
    }

    /** Makes a call, which takes microseconds as long as it need not wait for the disk. */
    public static <T extends @Nullable Object, E extends Exception> T call(Call<T, E> call) throws E {
        if (!Thread.currentThread().isVirtual()) {
            return call.run();
        }
        if (System.nanoTime() - waryUntil < 0) {
            return new HandedCall<>(call).runOn(POOL);
        }
        CARRIERS.hold();
        try {
            return call.run();
        } finally {
            CARRIERS.release();
        }
    }

    /** Makes a read that copies for milliseconds. On the carriers, the reads of many consumers would hold up each commit. */
    public static <T extends @Nullable Object, E extends Exception> T callLarge(Call<T, E> call) throws E {
        return Thread.currentThread().isVirtual() ? new HandedCall<>(call).runOn(LARGE_READS) : call.run();
    }

    /** Makes a call that takes long, and may wait for other threads: on a platform thread of its own. */
    public static <T extends @Nullable Object, E extends Exception> T callApart(Call<T, E> call) throws E {
        return Thread.currentThread().isVirtual()
                ? new HandedCall<>(call)
                        .runOn(task ->
                                Thread.ofPlatform().daemon().name("rocksdb").start(task))
                : call.run();
    }
}
