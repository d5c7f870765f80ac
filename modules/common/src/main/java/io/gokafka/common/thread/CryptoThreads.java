package io.gokafka.common.thread;

import io.gokafka.api.request.RequestException;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;

/**
 * The {@link CpuThreads} for TLS handshakes and password hashing, which take up to hundreds of milliseconds in a cold JVM. Each kind of
 * work has its own threads, so clients cannot delay the handshakes on {@code raft-addr}.
 *
 * <p>Pass a task's source if it is known, as in {@code PASSWORDS.call(List.of(address, user), task)}. All tasks without one share a single
 * source. A task must not wait for a peer.
 *
 * <p><b>Lifecycle.</b> The threads are daemons, shared by the whole process.
 *
 * <p><b>Threading.</b> Thread-safe.
 */
public final class CryptoThreads implements Executor {
    /** For handshakes on connections that carry Raft's messages. Two brokers may start handshakes with each other at the same time. */
    public static final CryptoThreads BROKER_HANDSHAKES = new CryptoThreads("broker handshakes", 2, 4096);

    /** For handshakes on the Kafka, gRPC and HTTP ports. */
    public static final CryptoThreads CLIENT_HANDSHAKES = new CryptoThreads(new CpuThreads("client handshakes"));

    /** For hashing passwords and verifying token signatures. */
    public static final CryptoThreads PASSWORDS = new CryptoThreads(new CpuThreads("passwords"));

    private final CpuThreads threads;

    CryptoThreads(String kind, int threads, int maxWaiting) {
        this(new CpuThreads(kind, threads, maxWaiting));
    }

    private CryptoThreads(CpuThreads threads) {
        this.threads = threads;
    }

    /**
     * Queues a task. An accepted task always runs: if it is displaced from the full queue, the displacing thread runs it.
     *
     * @throws RejectedExecutionException if too many tasks are queued
     */
    @Override
    public void execute(Runnable task) {
        threads.execute(List.of(), task, task);
    }

    /** Like {@link CpuThreads#execute}. */
    public void execute(List<?> source, Runnable task, Runnable onDrop) {
        threads.execute(source, task, onDrop);
    }

    /**
     * Runs a task and waits for its result, rethrowing anything that it throws.
     *
     * @throws RequestException {@code OVERLOADED} if too many tasks are queued, or {@code UNAVAILABLE} if the caller is interrupted, in
     *     which case its interrupt flag stays set
     */
    public <T> T call(Supplier<T> task) {
        return call(List.of(), task);
    }

    /** Like {@link CpuThreads#call}, for a task with a known source. */
    public <T> T call(List<?> source, Supplier<T> task) {
        return threads.call(source, task);
    }
}
