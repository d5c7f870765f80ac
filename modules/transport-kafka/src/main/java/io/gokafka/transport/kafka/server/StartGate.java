package io.gokafka.transport.kafka.server;

import io.gokafka.api.request.Requests;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Holds the first request of each connection while the broker starts. The port is bound long before the broker serves, and a client that has its
 * answer to {@code ApiVersions} takes the broker for usable.
 *
 * <p>Safe for use by several threads. One thread watches the broker for all connections.
 */
final class StartGate {
    /** A start may take long, and then the client should try another broker. kafka-go gives a new connection five seconds. */
    static final Duration MAX_WAIT = Duration.ofSeconds(4);

    private static final long POLL_MILLIS = 20;

    private final Requests broker;
    private final CountDownLatch opened = new CountDownLatch(1);

    StartGate(Requests broker) {
        this.broker = broker;
    }

    /** Opens the gate as soon as the broker has started. */
    void watch() {
        Thread.ofVirtual().name("kafka-start-gate").start(() -> {
            try {
                boolean isOpen = false;
                while (!isOpen && isStarting()) {
                    isOpen = opened.await(POLL_MILLIS, TimeUnit.MILLISECONDS);
                }
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            } finally {
                open();
            }
        });
    }

    private boolean isStarting() {
        return !broker.isOpen() && !broker.isSuspended();
    }

    /** Returns when the broker has started, or after {@link #MAX_WAIT}. */
    void await() throws InterruptedException {
        if (isStarting()) {
            var _ = opened.await(MAX_WAIT.toNanos(), TimeUnit.NANOSECONDS);
        }
    }

    /** Holds no request from now on. */
    void open() {
        opened.countDown();
    }
}
