package io.gokafka.transport.grpc.server;

import io.netty.channel.Channel;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.nio.channels.SocketChannel;

/** An accepted connection whose socket can be detached from Netty. */
final class AcceptedChannel extends NioSocketChannel {
    private volatile boolean isReleased;

    AcceptedChannel(Channel parent, SocketChannel socket) {
        super(parent, socket);
    }

    /** Closes this channel but returns its socket still open. Call it on the event loop, after deregistering the channel. */
    SocketChannel release() {
        isReleased = true;
        var _ = close();
        return javaChannel();
    }

    @Override
    public boolean isOpen() {
        return !isReleased && super.isOpen();
    }

    @Override
    public boolean isActive() {
        return !isReleased && super.isActive();
    }

    @Override
    protected void doClose() throws Exception {
        if (!isReleased) {
            super.doClose();
        }
    }
}
