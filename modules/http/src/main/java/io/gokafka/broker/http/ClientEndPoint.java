package io.gokafka.broker.http;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.concurrent.atomic.AtomicInteger;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.ManagedSelector;
import org.eclipse.jetty.io.SocketChannelEndPoint;
import org.eclipse.jetty.util.thread.Scheduler;

/** Jetty's end point for a client socket. It counts incoming bytes and makes connections take turns. */
final class ClientEndPoint extends SocketChannelEndPoint {
    /** Jetty reads until the socket is empty, so a fast sender could monopolize a thread. After this many bytes, a read returns 0. */
    private static final int TURN_BYTES = 16 << 10;

    private final ClientConnection client;
    private final AtomicInteger readInTurn = new AtomicInteger();

    ClientEndPoint(
            ClientConnection client,
            SocketChannel channel,
            ManagedSelector selector,
            SelectionKey key,
            Scheduler scheduler) {
        super(channel, selector, key, scheduler);
        this.client = client;
    }

    /** The connection behind a plain or TLS end point. */
    static ClientConnection clientOf(EndPoint endPoint) {
        return endPoint instanceof EndPoint.Wrapper tls ? clientOf(tls.unwrap()) : ((ClientEndPoint) endPoint).client;
    }

    @Override
    public int fill(ByteBuffer buffer) throws IOException {
        return client.tls().isPresent() ? fillInTurn(buffer) : client.lines().fill(buffer, this::fillInTurn);
    }

    /** Reads bytes that Jetty will never see. */
    int fillRaw(ByteBuffer buffer) throws IOException {
        return super.fill(buffer);
    }

    private int fillInTurn(ByteBuffer buffer) throws IOException {
        if (readInTurn.get() >= TURN_BYTES) {
            return 0;
        }
        int count = super.fill(buffer);
        if (count > 0) {
            readInTurn.addAndGet(count);
            client.received(count);
        }
        return count;
    }

    @Override
    protected void needsFillInterest() {
        readInTurn.set(0);
        super.needsFillInterest();
    }

    @Override
    public void onClose(Throwable cause) {
        super.onClose(cause);
        client.close();
    }
}
