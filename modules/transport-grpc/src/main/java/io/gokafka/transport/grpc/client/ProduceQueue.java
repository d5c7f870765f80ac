package io.gokafka.transport.grpc.client;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.Produce;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The produce requests for one broker. They are sent over one stream, which is reopened after a failure, and {@link #submit} blocks while
 * too much is in flight.
 *
 * <p>The stream carries the client ID of the request that opened it, since a process has only one.
 */
final class ProduceQueue implements AutoCloseable {
    private final String who;
    private final int capacity;
    private final Semaphore room;
    private final ChannelSlot channels;
    private final ClientThreads threads;
    private @Nullable ProduceStream stream;

    ProduceQueue(String who, ClientSettings settings, ChannelSlot channels, ClientThreads threads) {
        this.who = who;
        this.channels = channels;
        this.threads = threads;
        capacity = settings.maxInFlightBytes();
        room = new Semaphore(capacity, true);
    }

    CompletableFuture<Produce.Result> submit(Produce produce, RequestContext context) {
        int size = Math.min(produce.batch().sizeInBytes(), capacity);
        awaitRoom(size, produce);
        PendingProduce pending = new PendingProduce(produce);
        var _ = pending.answer().whenComplete((_, _) -> room.release(size));
        try {
            send(pending, context);
        } catch (RuntimeException e) {
            pending.answer().completeExceptionally(e);
        }
        return pending.answer();
    }

    private void awaitRoom(int size, Produce produce) {
        try {
            if (!room.tryAcquire(size, produce.timeout().toMillis(), TimeUnit.MILLISECONDS)) {
                throw new RequestException(
                        ErrorCode.OVERLOADED, who + " has not responded to earlier requests, so this one was not sent");
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new RequestException(ErrorCode.UNAVAILABLE, "interrupted before the request was sent");
        }
    }

    /** Synchronized, so that a broken stream is replaced only once. */
    private synchronized void send(PendingProduce pending, RequestContext context) {
        ProduceStream open = stream;
        if (open == null || !open.offer(pending)) {
            open = ProduceStream.open(who, channels.current(), threads, context);
            stream = open;
            if (!open.offer(pending)) {
                pending.fail(Failure.of(
                        ErrorCode.UNAVAILABLE,
                        who + " cannot be reached: the stream failed immediately; the request was not sent"));
            }
        }
    }

    @Override
    public void close() {
        ProduceStream open;
        synchronized (this) {
            open = stream;
        }
        if (open != null) {
            open.cancel();
        }
    }
}
