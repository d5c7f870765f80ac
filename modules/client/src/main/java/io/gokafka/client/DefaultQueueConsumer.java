package io.gokafka.client;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.client.cluster.Backoff;
import io.gokafka.client.cluster.Blocking;
import io.gokafka.client.cluster.Caller;
import io.gokafka.client.cluster.Cluster;
import io.gokafka.common.time.Deadline;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/** Forwards the application's calls to a {@link QueueLoop}. Thread-safe. */
final class DefaultQueueConsumer implements QueueConsumer {
    private static final System.Logger LOG = System.getLogger(DefaultQueueConsumer.class.getName());

    private final QueueLoop loop;
    private final ShareHeartbeats heartbeats;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final Consumer<AutoCloseable> onClose;
    private volatile boolean isStopped;

    /** Joins the group in the background. */
    DefaultQueueConsumer(
            QueueConfig config, ClientConfig client, Cluster cluster, Caller caller, Consumer<AutoCloseable> onClose) {
        String member = UUID.randomUUID().toString();
        Backoff backoff = new Backoff(client.minBackoff(), client.maxBackoff(), new SplittableRandom());
        this.onClose = onClose;
        this.loop = new QueueLoop(config, member, client, cluster, backoff);
        this.heartbeats = new ShareHeartbeats(config, member, caller, backoff, loop);
        Thread.ofVirtual().name("gokafka-heartbeat-" + config.group()).start(() -> {
            try {
                heartbeats.run();
            } finally {
                ended.complete(null);
            }
        });
        Thread.ofVirtual().name("gokafka-queue-" + config.group()).start(() -> {
            try {
                loop.run();
            } finally {
                isStopped = true;
                heartbeats.leave();
            }
        });
    }

    @Override
    public List<Delivery> receive(int maxRecords, Duration timeout) {
        if (maxRecords < 1 || !timeout.isPositive()) {
            throw new IllegalArgumentException(
                    "maxRecords is " + maxRecords + " and the timeout is " + timeout + ": both must be positive");
        }
        CompletableFuture<List<Delivery>> result = new CompletableFuture<>();
        loop.receive(new QueueReceivers.Call(maxRecords, result));
        heartbeats.receiveBegins();
        try {
            return result.get(Deadline.nanosOf(timeout), TimeUnit.NANOSECONDS);
        } catch (TimeoutException | ExecutionException e) {
            result.complete(List.of());
        } catch (InterruptedException e) {
            RuntimeException interrupted = Blocking.interrupted("records");
            if (result.complete(List.of())) {
                throw interrupted;
            }
        } finally {
            heartbeats.receiveEnds();
        }
        return outcome(result); // records that arrived at the last moment are acquired, so the caller must get them
    }

    private static List<Delivery> outcome(CompletableFuture<List<Delivery>> done) {
        try {
            return done.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    @Override
    public void process(Consumer<Delivery> handler) {
        loop.processBegins(Thread.currentThread());
        try {
            while (!isStopped) {
                next().ifPresent(delivery -> handle(delivery, handler));
            }
        } finally {
            loop.processEnds(Thread.currentThread());
        }
    }

    private Optional<Delivery> next() {
        try {
            return receive(Duration.ofMinutes(1));
        } catch (OperationTimeoutException e) {
            LOG.log(Level.WARNING, "{0}; retrying", e.getMessage());
        } catch (RequestException e) {
            if (e.code() != ErrorCode.CORRUPT_BATCH) {
                throw e;
            }
            LOG.log(Level.WARNING, "{0}; releasing its records", e.getMessage());
        }
        return Optional.empty();
    }

    private static void handle(Delivery delivery, Consumer<Delivery> handler) {
        boolean isProcessed = false;
        try {
            handler.accept(delivery);
            isProcessed = true;
        } catch (RuntimeException e) {
            LOG.log(Level.WARNING, "The handler failed on " + delivery, e);
        } finally {
            if (!delivery.isAcknowledged()) {
                var _ = isProcessed ? delivery.accept() : delivery.release();
            }
        }
    }

    @Override
    public void stop() {
        isStopped = true;
        loop.stop();
    }

    @Override
    public void close() {
        isStopped = true;
        loop.close();
        ended.join(); // bounded by the loop and the heartbeats; an interrupt must not cost the last acknowledgements
        onClose.accept(this);
    }
}
