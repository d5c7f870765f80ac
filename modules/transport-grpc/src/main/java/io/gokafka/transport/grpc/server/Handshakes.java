package io.gokafka.transport.grpc.server;

import io.gokafka.api.access.Security;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.security.Session;
import io.gokafka.common.port.ConnectionSlot;
import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.ServerTransportFilter;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandler;
import java.net.SocketAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Terminates TLS below gRPC, which sees only plaintext, so that one port can serve both kinds of connection. Thread-safe. */
final class Handshakes extends ServerTransportFilter {
    /** The attribute of a TLS connection. */
    static final Attributes.Key<ConnectionLogin> LOGIN = Attributes.Key.create("gokafka-login");

    private static final System.Logger LOG = System.getLogger(Handshakes.class.getName());

    private record Ends(
            @Nullable SocketAddress local, @Nullable SocketAddress remote) {}

    private record Encrypted(Channel channel, ConnectionLogin login) {}

    private final Security security;
    private final Map<Ends, Encrypted> encrypted = new ConcurrentHashMap<>();

    Handshakes(Security security) {
        this.security = security;
    }

    Security security() {
        return security;
    }

    /** Adds TLS to a connection's pipeline, and adds gRPC behind it once the handshake succeeds. */
    void begin(Channel channel, GuardedConnection connection, Runnable addGrpc) {
        SSLEngine engine = security.tls().orElseThrow().acceptClient();
        engine.setWantClientAuth(true);
        engine.setHandshakeApplicationProtocolSelector((_, offered) -> offered.contains("h2") ? "h2" : "");
        SslHandler tls = new SslHandler(engine, connection.slot().handshakes());
        tls.setHandshakeTimeoutMillis(0); // the guard enforces the deadline
        ChannelHandler quiet = new Quiet();
        String remote = Callers.text(channel.remoteAddress());
        tls.handshakeFuture().addListener(done -> {
            if (done.isSuccess()) {
                remember(
                        channel, new ConnectionLogin(security.logins().orElseThrow(), engine.getSession(), connection));
                channel.pipeline().remove(quiet);
                addGrpc.run();
                enter(connection);
            } else if (done.cause() instanceof SSLException) {
                security.handshakeFailed(remote, done.cause());
            }
        });
        channel.pipeline().addLast(tls, quiet);
    }

    /** Unless security is required, a client needs no login and may keep an idle connection. */
    private void enter(GuardedConnection connection) {
        ConnectionSlot slot = connection.slot();
        slot.handshakeDone();
        try {
            if (!security.isRequired()) {
                connection.loggedIn(Session.ANONYMOUS);
            }
        } catch (RequestException e) {
            // A broker or another user may still get a slot by logging in.
            LOG.log(System.Logger.Level.DEBUG, "No connection slot for {0} yet: {1}", slot.remote(), e.getMessage());
        }
    }

    private void remember(Channel channel, ConnectionLogin login) {
        Ends ends = new Ends(channel.localAddress(), channel.remoteAddress());
        Encrypted entry = new Encrypted(channel, login);
        encrypted.put(ends, entry);
        channel.closeFuture().addListener(_ -> encrypted.remove(ends, entry));
    }

    @Override
    public Attributes transportReady(Attributes connection) {
        Encrypted found = encrypted.get(new Ends(
                connection.get(Grpc.TRANSPORT_ATTR_LOCAL_ADDR), connection.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR)));
        // An earlier connection between the same ports may still be registered.
        return found == null || !found.channel().isActive()
                ? connection
                : connection.toBuilder().set(LOGIN, found.login()).build();
    }

    /** A failed handshake is logged in one line, not with Netty's stack trace. */
    private static final class Quiet extends ChannelInboundHandlerAdapter {
        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            var _ = context.close();
        }
    }
}
