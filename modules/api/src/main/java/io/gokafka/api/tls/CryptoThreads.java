package io.gokafka.api.tls;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Platform threads for TLS handshakes and password hashing. Such work takes up to hundreds of milliseconds in a new JVM. A virtual thread
 * would hold its carrier for that time, and Raft's threads would wait.
 *
 * <p>Each kind of work has its own threads, so clients cannot delay the handshakes on {@code raft-addr}. Each kind has one thread for each
 * processor, 2 to 4 in all, and runs its tasks in the order of their arrival. At most 4,096 tasks of a kind wait. A task must not wait for
 * a peer.
 *
 * <p><b>Lifecycle.</b> The threads are daemons, shared by the whole process. They start on demand and end after a minute without work.
 *
 * <p><b>Threading.</b> Safe for use by several threads.
 */
public final class CryptoThreads implements Executor {
    /** For handshakes on connections that carry Raft's messages. */
    public static final CryptoThreads BROKER_HANDSHAKES = new CryptoThreads("broker handshakes");

    /** For handshakes on the Kafka, gRPC and HTTP ports. */
    public static final CryptoThreads CLIENT_HANDSHAKES = new CryptoThreads("client handshakes");

    /** For hashing passwords. */
    public static final CryptoThreads PASSWORDS = new CryptoThreads("passwords");

    private static final int MOST_THREADS = 4;
    private static final int MOST_WAITING = 4096;

    private final String kind;
    private final ThreadPoolExecutor pool;

    private CryptoThreads(String kind) {
        this(kind, Math.clamp(Runtime.getRuntime().availableProcessors(), 2, MOST_THREADS), MOST_WAITING);
    }

    CryptoThreads(String kind, int threads, int mostWaiting) {
        this.kind = kind;
        pool = new ThreadPoolExecutor(
                threads,
                threads,
                1,
                TimeUnit.MINUTES,
                new LinkedBlockingQueue<>(mostWaiting),
                Thread.ofPlatform()
                        .daemon()
                        .name(kind.replace(' ', '-') + "-", 0)
                        .factory());
        pool.allowCoreThreadTimeOut(true);
    }

    /**
     * Runs a task later.
     *
     * @throws RejectedExecutionException when too many tasks wait
     */
    @Override
    public void execute(Runnable task) {
        pool.execute(task);
    }

    /**
     * Runs a task and waits for its result. What the task throws is thrown here.
     *
     * @throws RequestException {@code OVERLOADED} when too many tasks wait; {@code UNAVAILABLE} when the caller is interrupted, whose
     *     interrupt flag stays set
     */
    public <T> T call(Supplier<T> task) {
        FutureTask<T> result = new FutureTask<>(task::get);
        try {
            pool.execute(result);
            return result.get();
        } catch (RejectedExecutionException _) {
            throw new RequestException(ErrorCode.OVERLOADED, "too many " + kind + " are waiting; try again later");
        } catch (InterruptedException _) {
            result.cancel(false);
            Thread.currentThread().interrupt();
            throw new RequestException(ErrorCode.UNAVAILABLE, "interrupted in the queue of " + kind + "; try again");
        } catch (ExecutionException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof RuntimeException thrown ? thrown : new IllegalStateException(e);
        }
    }
}
