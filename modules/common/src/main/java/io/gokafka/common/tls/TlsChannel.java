package io.gokafka.common.tls;

import io.gokafka.api.request.RequestException;
import io.gokafka.common.port.ConnectionSlot;
import io.gokafka.common.thread.CryptoThreads;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.GatheringByteChannel;
import java.nio.channels.ReadableByteChannel;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSession;

/**
 * TLS over a blocking channel. Unlike {@code SSLSocket}, it moves many records with one system call, holds 2 KiB of buffers when idle, and
 * never waits in {@link #close}.
 *
 * <p><b>Lifecycle.</b> {@link #handshake} comes first. The end of the underlying channel ends the stream even without a TLS close
 * notification, so the application protocol must know where its messages end.
 *
 * <p><b>Threading.</b> One thread may read while another writes. Any thread may close.
 */
public final class TlsChannel implements ByteChannel, GatheringByteChannel {
    private final ByteChannel channel;
    private final SSLEngine engine;
    private final Threads threads;
    private final TlsWriter writer;
    private final TlsReader reader;
    private final ReentrantLock reading = new ReentrantLock();

    /** Creates a channel whose handshake runs on {@link CryptoThreads#CLIENT_HANDSHAKES}. Nothing is sent yet. */
    public TlsChannel(ByteChannel channel, SSLEngine engine) {
        this(channel, engine, CryptoThreads.CLIENT_HANDSHAKES);
    }

    /** Creates a channel whose handshake runs on the given threads. Nothing is sent yet. */
    public TlsChannel(ByteChannel channel, SSLEngine engine, CryptoThreads threads) {
        this(channel, channel, engine, threads::call);
    }

    /** Creates a channel for an accepted connection, whose slot counts the bytes and runs the handshake. Nothing is sent yet. */
    public TlsChannel(ByteChannel channel, SSLEngine engine, ConnectionSlot slot) {
        this(channel, slot.counting(channel), engine, slot::computeHandshake);
    }

    private TlsChannel(ByteChannel channel, ReadableByteChannel in, SSLEngine engine, Threads threads) {
        this.threads = threads;
        this.channel = channel;
        this.engine = engine;
        writer = new TlsWriter(engine, channel);
        reader = new TlsReader(engine, in, writer);
    }

    /**
     * Performs the handshake. There is no timeout, so the caller must close the channel if the peer is too slow.
     *
     * @throws SSLException if either side rejects the other; the peer is told why
     * @throws IOException also if too many handshakes are queued for the {@link CryptoThreads}
     */
    public SSLSession handshake() throws IOException {
        reading.lock();
        try {
            if (engine.getUseClientMode()) {
                compute(engine::beginHandshake); // a client generates its keys here
            } else {
                engine.beginHandshake();
            }
            while (true) {
                switch (engine.getHandshakeStatus()) {
                    case NEED_TASK -> compute(reader::runTasks);
                    case NEED_WRAP -> writer.flush();
                    case NEED_UNWRAP, NEED_UNWRAP_AGAIN -> reader.readHandshake();
                    case FINISHED, NOT_HANDSHAKING -> {
                        return established();
                    }
                }
            }
        } catch (SSLHandshakeException e) { // not for a non-TLS peer, which would mistake the alert for a huge size
            sendAlert(e);
            throw e;
        } finally {
            endReading();
        }
    }

    private interface Threads {
        Optional<IOException> call(Supplier<Optional<IOException>> step);
    }

    private interface Step {
        void run() throws IOException;
    }

    /** Runs a CPU-intensive step, unless the channel was closed while it was queued. */
    private void compute(Step step) throws IOException {
        Optional<IOException> failure;
        try {
            failure = threads.call(() -> {
                try {
                    if (!channel.isOpen()) {
                        throw new ClosedChannelException();
                    }
                    step.run();
                    return Optional.empty();
                } catch (IOException e) {
                    return Optional.of(e);
                }
            });
        } catch (RequestException e) {
            throw new IOException(e.getMessage(), e);
        }
        if (failure.isPresent()) {
            throw failure.get();
        }
    }

    private SSLSession established() throws EOFException {
        if (engine.isInboundDone() || engine.isOutboundDone()) {
            throw new EOFException("the peer aborted the TLS handshake");
        }
        return engine.getSession();
    }

    private void sendAlert(SSLException reason) {
        try {
            writer.flush();
        } catch (IOException e) {
            reason.addSuppressed(new IOException("could not notify the peer: " + e.getMessage()));
        }
    }

    @Override
    public int read(ByteBuffer target) throws IOException {
        reading.lock();
        try {
            return reader.read(target);
        } finally {
            endReading();
        }
    }

    /**
     * The bytes that were received but not read yet, including the TLS overhead of those that are still encrypted. Only for the reading
     * thread.
     */
    public int buffered() {
        reading.lock();
        try {
            return reader.buffered();
        } finally {
            endReading();
        }
    }

    /** Writes all remaining bytes. */
    @Override
    public int write(ByteBuffer source) throws IOException {
        return (int) write(new ByteBuffer[] {source});
    }

    @Override
    public long write(ByteBuffer[] sources, int offset, int length) throws IOException {
        return write(Arrays.copyOfRange(sources, offset, offset + length));
    }

    /** Writes all remaining bytes. */
    @Override
    public long write(ByteBuffer[] sources) throws IOException {
        long count = TlsWriter.remaining(sources);
        writer.write(sources);
        return count;
    }

    /** Tells the peer that nothing more will be sent. Blocks like a write. */
    public void shutdownOutput() throws IOException {
        engine.closeOutbound();
        writer.flush();
    }

    @Override
    public boolean isOpen() {
        return channel.isOpen();
    }

    @Override
    public void close() throws IOException {
        channel.close();
        releaseIfClosed();
    }

    private void endReading() {
        reading.unlock();
        releaseIfClosed();
    }

    /** If a thread is still reading, it does this when it returns. */
    private void releaseIfClosed() {
        if (!channel.isOpen() && reading.tryLock()) {
            try {
                reader.release();
            } finally {
                reading.unlock();
            }
        }
    }
}
