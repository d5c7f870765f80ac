package io.gokafka.broker.http;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicInteger;
import org.eclipse.jetty.util.BufferUtil;

/**
 * Limits the number of headers and trailers that Jetty's parser holds for a connection. Jetty limits only their total size, but a four-byte
 * header takes a hundred bytes of heap.
 *
 * <p>This counts the line endings that have been read but not yet delivered in a head or body. Jetty reads only after parsing all earlier
 * bytes, so at each read the count equals the lines in the parser. Thread-safe.
 */
final class HeaderLines {
    /** Twice the limit, so that a request that is slightly over is rejected only after its whole head has been read. */
    private static final int MAX_LINES = 2 * HttpLimits.MAX_HEADERS;

    /** Reads into a buffer, like Jetty's {@code EndPoint.fill}. */
    interface Source {
        int fill(ByteBuffer buffer) throws IOException;
    }

    private final AtomicInteger held = new AtomicInteger();
    private volatile boolean isExceeded;

    /** Reads plaintext. If the parser holds too many lines, it is fed a NUL, which makes Jetty reject the request. */
    int fill(ByteBuffer buffer, Source source) throws IOException {
        if (held.updateAndGet(count -> Math.max(0, count)) > MAX_LINES) {
            boolean wasExceeded = isExceeded;
            isExceeded = true;
            return wasExceeded ? -1 : BufferUtil.append(buffer, ByteBuffer.allocate(1));
        }
        int count = source.fill(buffer);
        if (count > 0) {
            held.addAndGet(lineEnds(buffer.slice(buffer.limit() - count, count)));
        }
        return count;
    }

    /** Records a complete head, or the end of a body with its trailers. Each has two lines besides its fields. */
    void handedOn(int fields) {
        held.addAndGet(-fields - 2);
    }

    /** Records a piece of the body, which may have been framed by the two lines of a chunk. */
    void handedOn(ByteBuffer content) {
        handedOn(lineEnds(content));
    }

    boolean isExceeded() {
        return isExceeded;
    }

    private static int lineEnds(ByteBuffer bytes) {
        int count = 0;
        for (int i = bytes.position(); i < bytes.limit(); i++) {
            count += bytes.get(i) == '\n' ? 1 : 0;
        }
        return count;
    }
}
