package io.gokafka.consensus.jgroups.stack;

import io.gokafka.api.DeferredWakeUps;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import org.jgroups.Message;

/**
 * The messages for one destination. One thread at a time sends them in their order, as many in a packet as fit.
 *
 * <p>A thread that {@linkplain DeferredWakeUps#PACKETS defers its packets} sends a small packet itself, which costs less than waking a sender. That write waits
 * when the socket is full. So after a slow write, only the queue's own senders write for a while.
 *
 * <p><b>Threading.</b> Safe for use by several threads.
 */
final class PeerQueue {

    /** Further messages are dropped. Raft and JGroups repeat what they miss. */
    static final int MAX_MESSAGES = 16_384;

    /** More bytes are worth a second processor, and may not fit into the socket. */
    static final int MAX_DIRECT_BYTES = 128 << 10;

    static final long SLOW_WRITE_NANOS = 2_000_000;

    /** After a slow write, callers do not write for so many times as long. So callers lose at most this part of their time to slow writes. */
    static final int BACKOFF_FACTOR = 20;

    /** The way to the destination. */
    interface Wire {

        /** Whether a write needs no new connection, and no pause. */
        boolean isReady();

        /** Sends one packet, or drops the packet. May wait, and does not throw. */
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

    /** Queues a message, and does not wait. */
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
