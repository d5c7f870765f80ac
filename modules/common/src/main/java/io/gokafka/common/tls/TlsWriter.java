package io.gokafka.common.tls;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.util.concurrent.locks.ReentrantLock;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLException;

/** Encrypts and sends. Thread-safe. */
final class TlsWriter {
    private static final ByteBuffer[] NOTHING = {};
    private static final int MAX_PENDING = 8 << 10;

    private final SSLEngine engine;
    private final WritableByteChannel channel;
    private final ReentrantLock sending = new ReentrantLock();

    /** Records that the reading thread had to generate, which are sent before any others. Guarded by this. */
    private final ByteArrayOutputStream pending = new ByteArrayOutputStream(0);

    TlsWriter(SSLEngine engine, WritableByteChannel channel) {
        this.engine = engine;
        this.channel = channel;
    }

    /** Sends all that remains in the buffers. */
    void write(ByteBuffer[] sources) throws IOException {
        sending.lock();
        ByteBuffer records = TlsBuffers.take();
        try {
            do {
                encrypt(sources, records.clear());
                records.flip();
                while (records.hasRemaining()) {
                    channel.write(records);
                }
            } while (remaining(sources) > 0);
        } finally {
            TlsBuffers.give(records);
            sending.unlock();
        }
    }

    /** Sends the engine's own output: handshake messages or an alert. */
    void flush() throws IOException {
        write(NOTHING);
    }

    private synchronized void encrypt(ByteBuffer[] sources, ByteBuffer records) throws IOException {
        if (pending.size() > 0) {
            records.put(pending.toByteArray());
            pending.reset();
        }
        while (true) {
            SSLEngineResult result = engine.wrap(sources, records);
            boolean more = remaining(sources) > 0;
            if (result.bytesProduced() == 0) {
                if (more && records.position() == 0) {
                    throw new SocketException("the TLS connection is closed");
                }
                return;
            }
            if (!more && result.getHandshakeStatus() != SSLEngineResult.HandshakeStatus.NEED_WRAP) {
                return;
            }
        }
    }

    /**
     * Generates the response to a key update, without which the engine stops reading. It is sent with the next data, because two readers
     * that each blocked on a full socket would deadlock.
     */
    synchronized void queueResponse() throws IOException {
        ByteBuffer record = ByteBuffer.allocate(TlsBuffers.RECORD);
        engine.wrap(NOTHING, record);
        if (pending.size() + record.position() > MAX_PENDING) {
            throw new SSLException("the peer requested too many key updates");
        }
        pending.write(record.array(), 0, record.position());
    }

    static long remaining(ByteBuffer[] buffers) {
        long sum = 0;
        for (ByteBuffer buffer : buffers) {
            sum += buffer.remaining();
        }
        return sum;
    }
}
