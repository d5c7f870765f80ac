package io.gokafka.transport.grpc.server;

import io.gokafka.api.request.RequestException;
import io.gokafka.api.security.Session;
import io.gokafka.common.port.ConnectionSlot;
import io.gokafka.common.port.PortLimits;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * A connection's first handler, which reports incoming bytes to the port guard and pauses reading to enforce its limits.
 *
 * <p>Any thread may call {@link #loggedIn}. Everything else runs on the connection's event loop.
 */
final class GuardedConnection extends ChannelDuplexHandler {
    /**
     * A client sends its first call's messages while its password is still being checked, so reading pauses one read short of the guard's
     * limit until the login succeeds or times out.
     */
    private static final int PAUSE_BYTES = PortLimits.BYTES_BEFORE_LOGIN - (64 << 10);

    /** Smaller reads are throttled through the requests that they carry. */
    private static final int SMALL_READ = 4 << 10;

    private final Channel channel;
    private final ConnectionSlot slot;
    private final CompletableFuture<ChannelHandlerContext> registered;
    private long bytesBeforeLogin;
    private boolean awaitsLogin;
    private int pauses;

    /** {@code registered} is completed once the connection has its event loop. */
    GuardedConnection(Channel channel, ConnectionSlot slot, CompletableFuture<ChannelHandlerContext> registered) {
        this.registered = registered;
        this.channel = channel;
        this.slot = slot;
    }

    ConnectionSlot slot() {
        return slot;
    }

    /** See {@link ConnectionSlot#loggedIn}. */
    void loggedIn(Session session) {
        slot.loggedIn(session);
        channel.eventLoop().execute(() -> {
            if (awaitsLogin) {
                awaitsLogin = false;
                resume();
            }
        });
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        registered.complete(context);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (message instanceof ByteBuf bytes && !mayPass(bytes.readableBytes())) {
            bytes.release();
        } else {
            context.fireChannelRead(message);
        }
    }

    private boolean mayPass(int count) {
        if (!slot.received(count)) {
            return false;
        }
        if (slot.isUnauthenticated()) {
            bytesBeforeLogin += count;
            if (bytesBeforeLogin >= PAUSE_BYTES && !awaitsLogin) {
                awaitsLogin = true;
                pause();
            }
        } else if (count > SMALL_READ && slot.hasNoPermissions()) {
            try {
                pauseFor(slot.reserve(count));
            } catch (RequestException _) {
                return false;
            }
        }
        return true;
    }

    private void pauseFor(Duration time) {
        if (time.isPositive()) {
            pause();
            var _ = channel.eventLoop().schedule(this::resume, time.toNanos(), TimeUnit.NANOSECONDS);
        }
    }

    /** Stops reading until each pause has been matched by a {@link #resume}. */
    void pause() {
        pauses++;
        channel.config().setAutoRead(false);
    }

    void resume() {
        if (--pauses == 0) {
            channel.config().setAutoRead(true);
        }
    }

    /** Intercepts the reads that the TLS and HTTP/2 handlers request on their own. */
    @Override
    public void read(ChannelHandlerContext context) {
        if (pauses == 0) {
            context.read();
        }
    }
}
