package io.gokafka.consensus.stack;

import io.gokafka.common.thread.DeferredWakeUps;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import org.jgroups.Message;

/**
 * The send queue for one destination. One thread at a time sends the messages in order, as many per packet as fit.
 *
 * <p>A thread that {@linkplain DeferredWakeUps#PACKETS defers its packets} sends a small packet itself, which costs less than waking a
 * sender. That write blocks if the socket is full, so after a slow write only the queue's own senders write for a while.
 *
 * <p><b>Threading.</b> Safe for use by several threads.
 */
final class PeerQueue {

    /** Messages beyond this limit are dropped; Raft and JGroups retransmit them. */
    static final int MAX_MESSAGES = 16_384;

    /** The largest backlog that a caller writes itself. More is worth a separate thread, and may not fit in the socket buffer. */
    static final int MAX_DIRECT_BYTES = 128 << 10;

    static final long SLOW_WRITE_NANOS = 2_000_000;

    /**
     * Callers avoid direct writes for this multiple of a slow write's duration, which bounds the share of their time lost to slow writes.
     */
    static final int BACKOFF_FACTOR = 20;

    /** The connection to the destination. */
    interface Wire {

        /** Whether a write needs no new connection, and no pause. */
        boolean isReady();

        /** Sends or drops one packet. May block, but does not throw. */
        void send(List<Message> packet);

        /** Lets the queue's own sender wait for more messages after a packet. */
        void pauseAfter(long payloadBytes);
    }

    private record Queued(Message message, int bytes) {}

    private final Wire wire;
    private final int maxPacketBytes;
    private final Executor senders;
    private final LongSupplier nanos;
    private final Runnable flush = this::flush;
    private volatile long slowUntil;

    // Guarded by this.
    private final Deque<Queued> waiting = new ArrayDeque<>();
    private long waitingBytes;
    private boolean isSending;

    /** @param maxPacketBytes a larger message has a packet of its own */
    PeerQueue(Wire wire, int maxPacketBytes, Executor senders, LongSupplier nanos) {
        this.wire = wire;
        this.maxPacketBytes = maxPacketBytes;
        this.senders = senders;
        this.nanos = nanos;
        slowUntil = nanos.getAsLong();
    }

    /** Queues a message without blocking. */
    void add(Message message) {
        Queued queued = new Queued(message, message.size());
        synchronized (this) {
            if (waiting.size() < MAX_MESSAGES) {
                waiting.add(queued);
                waitingBytes += queued.bytes();
            }
        }
        if (!DeferredWakeUps.PACKETS.defer(flush)) {
            startSender();
        }
    }

    /** Drops the waiting messages. */
    synchronized void clear() {
        waiting.clear();
        waitingBytes = 0;
    }

    private void flush() {
        if (nanos.getAsLong() - slowUntil >= 0 && wire.isReady() && beginSending(MAX_DIRECT_BYTES)) {
            try {
                send(nextPacket());
            } finally {
                endSending();
            }
        }
        startSender();
    }

    private void startSender() {
        if (beginSending(Long.MAX_VALUE)) {
            senders.execute(this::sendAll);
        }
    }

    private void sendAll() {
        do {
            try {
                List<Message> packet = nextPacket();
                send(packet);
                wire.pauseAfter(packet.stream().mapToLong(Message::getLength).sum());
            } finally {
                endSending();
            }
        } while (beginSending(Long.MAX_VALUE));
    }

    private synchronized boolean beginSending(long maxBytes) {
        if (isSending || waiting.isEmpty() || waitingBytes > maxBytes) {
            return false;
        }
        isSending = true;
        return true;
    }

    private synchronized void endSending() {
        isSending = false;
    }

    private synchronized List<Message> nextPacket() {
        List<Message> messages = new ArrayList<>();
        long bytes = 0;
        while (!waiting.isEmpty()
                && (messages.isEmpty() || bytes + waiting.getFirst().bytes() < maxPacketBytes)) {
            Queued next = waiting.removeFirst();
            messages.add(next.message());
            bytes += next.bytes();
        }
        waitingBytes -= bytes;
        return messages;
    }

    private void send(List<Message> packet) {
        if (packet.isEmpty()) {
            return;
        }
        long began = nanos.getAsLong();
        wire.send(packet);
        long took = nanos.getAsLong() - began;
        if (took >= SLOW_WRITE_NANOS) {
            slowUntil = began + took * BACKOFF_FACTOR;
        }
    }
}
