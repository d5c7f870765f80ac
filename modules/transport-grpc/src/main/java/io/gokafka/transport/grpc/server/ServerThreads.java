package io.gokafka.transport.grpc.server;

import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * A listener's threads, which stop with it.
 *
 * @param accepting accepts connections
 * @param reading reads and writes sockets
 * @param calls runs each request on a virtual thread, so that it may block
 */
record ServerThreads(EventLoopGroup accepting, EventLoopGroup reading, ExecutorService calls) implements AutoCloseable {
    static ServerThreads start() {
        return new ServerThreads(
                group(1, "grpc-accept"),
                group(Math.clamp(Runtime.getRuntime().availableProcessors(), 1, 8), "grpc-io"),
                Executors.newVirtualThreadPerTaskExecutor());
    }

    private static EventLoopGroup group(int threads, String name) {
        return new MultiThreadIoEventLoopGroup(
                threads, new DefaultThreadFactory(name, true), NioIoHandler.newFactory());
    }

    /** Stops the calls first, because they still have a status to send. */
    @Override
    public void close() {
        calls.shutdown();
        try {
            calls.awaitTermination(2, TimeUnit.SECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        accepting.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(2, TimeUnit.SECONDS);
        reading.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(2, TimeUnit.SECONDS);
    }
}
