package io.gokafka.common.tls;

import java.nio.ByteBuffer;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.Semaphore;

/**
 * Buffers for several TLS records, so that one system call moves them all. A connection holds one only while bytes are in transit.
 * Thread-safe.
 */
final class TlsBuffers {
    /** The largest record that the JDK accepts, plus a margin. */
    static final int RECORD = 34 << 10;

    /** The largest single read or write that a JDK socket performs. */
    private static final int LARGE = 128 << 10;

    private static final int MAX_LARGE = 128;

    private static final Deque<ByteBuffer> FREE = new ConcurrentLinkedDeque<>();
    private static final Semaphore UNALLOCATED = new Semaphore(MAX_LARGE);

    private TlsBuffers() {}

    /** An empty buffer. If slow peers hold all the large ones, it has room for just one record. */
    static ByteBuffer take() {
        ByteBuffer free = FREE.pollFirst();
        return free != null ? free.clear() : ByteBuffer.allocate(UNALLOCATED.tryAcquire() ? LARGE : RECORD);
    }

    /** Returns any buffer to the pool. The caller must not use it again. */
    static void give(ByteBuffer buffer) {
        if (buffer.capacity() == LARGE) {
            FREE.addFirst(buffer);
        }
    }
}
