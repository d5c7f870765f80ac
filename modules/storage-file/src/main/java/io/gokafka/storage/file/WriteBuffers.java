package io.gokafka.storage.file;

import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Buffers outside the heap in which the batches of an append are gathered, so that they are one write. The JDK would take
 * such a buffer for every batch of a gathering write, and keep all of them for every thread.
 *
 * <p>Safe for use by several threads.
 */
final class WriteBuffers {
    static final int SIZE = 1 << 20;

    /** So many appends have a buffer at once, and so many buffers are kept. More processors or partitions take no more memory. */
    static final int KEPT = 16;

    private final ConcurrentLinkedQueue<ByteBuffer> idle = new ConcurrentLinkedQueue<>();
    private final AtomicInteger idleCount = new AtomicInteger();

    private final Semaphore appends = new Semaphore(KEPT);
    private final RecentWrites recent = new RecentWrites();

    /** The buffers for small appends. */
    RecentWrites recent() {
        return recent;
    }

    /** A buffer for an append, which can do without one. Give it back by {@link #endAppend}. */
    Optional<ByteBuffer> beginAppend() {
        return appends.tryAcquire() ? Optional.of(take()) : Optional.empty();
    }

    void endAppend(ByteBuffer buffer) {
        giveBack(buffer);
        appends.release();
    }

    /** A buffer for work of which little runs at once: the journal, compaction, the opening of logs. */
    ByteBuffer take() {
        ByteBuffer buffer = idle.poll();
        if (buffer == null) {
            return ByteBuffer.allocateDirect(SIZE);
        }
        idleCount.decrementAndGet();
        return buffer.clear();
    }

    void giveBack(ByteBuffer buffer) {
        if (idleCount.get() < KEPT) {
            idleCount.incrementAndGet();
            idle.add(buffer);
        }
    }
}
