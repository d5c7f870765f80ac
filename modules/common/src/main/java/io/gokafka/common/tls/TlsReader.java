package io.gokafka.common.tls;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLException;

/** Receives and decrypts. For use by one thread at a time. */
final class TlsReader {
    /** The buffer size of an idle connection, which is enough for most requests without records. */
    private static final int SMALL = 2 << 10;

    /** With a fast peer a read never blocks, so a virtual thread would keep its carrier. This many records take up to 2 ms. */
    private static final int RECORDS_BETWEEN_YIELDS = 128;

    private final SSLEngine engine;
    private final ReadableByteChannel channel;
    private final TlsWriter writer;
    private final ByteBuffer small = ByteBuffer.allocate(SMALL);
    private final ByteBuffer none = ByteBuffer.allocate(0);

    /** Received but not yet decrypted. */
    private ByteBuffer records = small;

    /** Decrypted but not yet read. */
    private ByteBuffer plain = none;

    private int decrypted;

    TlsReader(SSLEngine engine, ReadableByteChannel channel, TlsWriter writer) {
        this.engine = engine;
        this.channel = channel;
        this.writer = writer;
        small.limit(0);
    }

    /** Consumes one handshake record. */
    void readHandshake() throws IOException {
        ByteBuffer unused = TlsBuffers.take();
        SSLEngineResult.Status status;
        try {
            status = engine.unwrap(records, unused).getStatus();
        } finally {
            TlsBuffers.give(unused);
        }
        if (status == SSLEngineResult.Status.CLOSED
                || (status == SSLEngineResult.Status.BUFFER_UNDERFLOW && !receive())) {
            throw new EOFException("the peer closed the connection during the TLS handshake");
        }
    }

    /** Reads the available bytes, blocking only if there are none. Returns -1 at the end of the stream. */
    int read(ByteBuffer target) throws IOException {
        int start = target.position();
        while (target.hasRemaining()) {
            if (plain.hasRemaining()) {
                movePlain(target);
            } else if (!decrypt(target)) {
                if (target.position() > start) {
                    break;
                }
                if (engine.isInboundDone() || !receive()) {
                    return -1;
                }
            }
        }
        return target.position() - start;
    }

    /** Decrypts one record, directly into the target if it fits. Returns false if no complete record is available. */
    @SuppressWarnings("ThreadPriorityCheck") // a virtual thread that yields gives its carrier to the next one
    private boolean decrypt(ByteBuffer target) throws IOException {
        if (!records.hasRemaining()) {
            return false;
        }
        if (++decrypted % RECORDS_BETWEEN_YIELDS == 0 && Thread.currentThread().isVirtual()) {
            Thread.yield();
        }
        SSLEngineResult result = engine.unwrap(records, target);
        if (result.getStatus() == SSLEngineResult.Status.BUFFER_OVERFLOW) {
            plain = TlsBuffers.take();
            try {
                result = engine.unwrap(records, plain);
            } finally {
                plain.flip();
            }
            movePlain(target);
        }
        if (result.getStatus() != SSLEngineResult.Status.OK) {
            return false;
        }
        afterHandshake(result.getHandshakeStatus());
        return true;
    }

    private void afterHandshake(SSLEngineResult.HandshakeStatus status) throws IOException {
        if (status == SSLEngineResult.HandshakeStatus.NEED_WRAP) {
            writer.queueResponse();
        } else if (status == SSLEngineResult.HandshakeStatus.NEED_TASK) {
            if (!engine.getSession().getProtocol().equals("TLSv1.3")) {
                throw new SSLException("TLS renegotiation is not allowed because it could change the peer's identity");
            }
            runTasks();
        }
    }

    int buffered() {
        return records.remaining() + plain.remaining();
    }

    void runTasks() {
        for (Runnable task = engine.getDelegatedTask(); task != null; task = engine.getDelegatedTask()) {
            task.run();
        }
    }

    private void movePlain(ByteBuffer target) {
        int count = Math.min(plain.remaining(), target.remaining());
        target.put(plain.slice(plain.position(), count));
        plain.position(plain.position() + count);
        if (!plain.hasRemaining()) {
            TlsBuffers.give(plain);
            plain = none;
        }
    }

    private boolean receive() throws IOException {
        if (!records.hasRemaining()) {
            TlsBuffers.give(records);
            records = small.clear();
        } else if (records.capacity() == SMALL) {
            records = TlsBuffers.take().put(small);
        } else if (!records.compact().hasRemaining()) {
            throw new SSLException("TLS record is too large");
        }
        try {
            return channel.read(records) >= 0;
        } finally {
            records.flip();
        }
    }

    /** Returns the buffers to the pool, discarding any unread bytes. */
    void release() {
        TlsBuffers.give(records);
        TlsBuffers.give(plain);
        records = small.limit(0);
        plain = none;
    }
}
