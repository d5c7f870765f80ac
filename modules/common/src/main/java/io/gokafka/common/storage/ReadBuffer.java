package io.gokafka.common.storage;

import java.nio.ByteBuffer;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.Semaphore;

/**
 * A borrowed buffer through which stored bytes are verified or sent. The operating system fills a direct buffer with one copy, so those are
 * pooled. When slow clients hold them all, a reader gets a heap buffer instead of waiting.
 *
 * <p>Threading: for one thread; the pool is thread-safe.
 */
public final class ReadBuffer implements AutoCloseable {
    /** The size of a buffer: small enough to stay in the CPU's cache between the read and its use. */
    public static final int BYTES = 64 << 10;

    private static final Deque<ByteBuffer> FREE = new ConcurrentLinkedDeque<>();
    private static final Semaphore UNALLOCATED = new Semaphore(64);

    private final ByteBuffer buffer;

    private ReadBuffer(ByteBuffer buffer) {
        this.buffer = buffer;
    }

    /** Borrows a buffer without blocking. Close it exactly once. */
    public static ReadBuffer take() {
        ByteBuffer free = FREE.pollFirst();
        if (free != null) {
            return new ReadBuffer(free);
        }
        return new ReadBuffer(UNALLOCATED.tryAcquire() ? ByteBuffer.allocateDirect(BYTES) : ByteBuffer.allocate(BYTES));
    }

    /** The cleared buffer, limited to {@code bytes} if that is less than {@link #BYTES}. It is valid until the next call. */
    public ByteBuffer upTo(long bytes) {
        return buffer.clear().limit((int) Math.min(bytes, BYTES));
    }

    @Override
    public void close() {
        if (buffer.isDirect()) {
            FREE.addFirst(buffer);
        }
    }
}
