package io.gokafka.transport.grpc.client;

import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/**
 * A client's threads: two lazily started daemon threads for sockets and timers, and virtual threads for responses. Closing stops them all.
 */
final class ClientThreads implements AutoCloseable {
    private static final int SOCKET_THREADS = 2;

    private final EventLoopGroup sockets = new MultiThreadIoEventLoopGroup(
            SOCKET_THREADS, new DefaultThreadFactory("grpc-client", true), NioIoHandler.newFactory());
    private final ExecutorService answers = Executors.newThreadPerTaskExecutor(
            Thread.ofVirtual().uncaughtExceptionHandler(this::report).factory());
    private final ExecutorService handshakes = Executors.newCachedThreadPool(
            Thread.ofPlatform().daemon().name("grpc-client-handshake-", 0).factory());
    private volatile boolean closing;

    EventLoopGroup sockets() {
        return sockets;
    }

    ExecutorService answers() {
        return answers;
    }

    /**
     * Platform threads for TLS handshakes, about one per connection attempt. gRPC also runs blocking DNS lookups on them, so they cannot be
     * shared with a listener's handshakes.
     */
    ExecutorService handshakes() {
        return handshakes;
    }

    /** Stops new connections from being made. */
    void beginClose() {
        closing = true;
    }

    boolean isClosing() {
        return closing;
    }

    /** A call that was waiting for its connection can outlive the channel, and then finds the socket threads gone. It has failed already. */
    private void report(Thread thread, Throwable failure) {
        if (!(sockets.isShuttingDown() && failure instanceof RejectedExecutionException)) {
            thread.getThreadGroup().uncaughtException(thread, failure);
        }
    }

    @Override
    public void close() {
        sockets.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(2, TimeUnit.SECONDS);
        answers.shutdown();
        handshakes.shutdown();
    }
}
