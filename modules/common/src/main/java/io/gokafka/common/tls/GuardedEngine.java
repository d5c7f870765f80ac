package io.gokafka.common.tls;

import io.gokafka.api.security.Tls;
import java.nio.ByteBuffer;
import java.util.function.LongSupplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLException;

/**
 * A server's {@link SSLEngine} that does one handshake, and bounds the work that a peer can cause after it. {@code unwrap} throws {@link
 * SSLException} on a TLS 1.2 renegotiation, and on a flood of records without data, such as TLS 1.3 key updates.
 *
 * <p><b>Threading.</b> One thread may unwrap while another wraps.
 */
public final class GuardedEngine extends ForwardingEngine {
    /** The allowed burst of records without data. A peer earns another one every second, and for every 16 KiB of data. */
    static final int MAX_EMPTY_RECORDS = 128;

    private static final int BYTES_PER_EMPTY_RECORD = 16 << 10;
    private static final long NANOS_PER_EMPTY_RECORD = 1_000_000_000;

    /** One record can hold many key updates, so a long record counts as several. */
    private static final int EMPTY_RECORD_BYTES = 128;

    private final LongSupplier nanos;
    private volatile boolean isEstablished;

    // Accessed only by the unwrapping thread.
    private long emptyRecords;
    private long dataBytes;
    private long lastEmptyNanos;

    /** Guards an engine that has not begun its handshake. */
    public GuardedEngine(SSLEngine engine) {
        this(engine, System::nanoTime);
    }

    GuardedEngine(SSLEngine engine, LongSupplier nanos) {
        super(engine);
        this.nanos = nanos;
        lastEmptyNanos = nanos.getAsLong();
    }

    @Override
    public SSLEngineResult unwrap(ByteBuffer source, ByteBuffer[] targets, int offset, int length) throws SSLException {
        boolean wasEstablished = isEstablished;
        if (wasEstablished && source.hasRemaining() && source.get(source.position()) == Tls.FIRST_BYTE) {
            throw new SSLException("TLS renegotiation is not allowed because it could change the peer's identity");
        }
        SSLEngineResult result = noted(super.unwrap(source, targets, offset, length));
        dataBytes += result.bytesProduced();
        if (wasEstablished && result.bytesConsumed() > 0 && result.bytesProduced() == 0) {
            countEmpty(result.bytesConsumed());
        }
        return result;
    }

    private void countEmpty(int bytes) throws SSLException {
        long seconds = (nanos.getAsLong() - lastEmptyNanos) / NANOS_PER_EMPTY_RECORD;
        lastEmptyNanos += seconds * NANOS_PER_EMPTY_RECORD;
        emptyRecords = Math.max(0, emptyRecords - seconds - dataBytes / BYTES_PER_EMPTY_RECORD)
                + Math.ceilDiv(bytes, EMPTY_RECORD_BYTES);
        dataBytes %= BYTES_PER_EMPTY_RECORD;
        if (emptyRecords > MAX_EMPTY_RECORDS) {
            throw new SSLException(
                    "the peer sent more than " + MAX_EMPTY_RECORDS + " key updates or other empty records");
        }
    }

    @Override
    public SSLEngineResult wrap(ByteBuffer[] sources, int offset, int length, ByteBuffer target) throws SSLException {
        return noted(super.wrap(sources, offset, length, target));
    }

    private SSLEngineResult noted(SSLEngineResult result) {
        if (result.getHandshakeStatus() == SSLEngineResult.HandshakeStatus.FINISHED) {
            isEstablished = true;
        }
        return result;
    }
}
