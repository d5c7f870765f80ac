package io.gokafka.broker.http;

import io.gokafka.api.access.Security;
import io.gokafka.api.security.Tls;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.ssl.SslConnection;
import org.eclipse.jetty.io.ssl.SslHandshakeListener;
import org.eclipse.jetty.server.AbstractConnectionFactory;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.Connector;

/**
 * Detects TLS by the first byte and layers HTTP on top of it. Jetty performs a handshake on the reading thread, so the port's handshake
 * threads do the reading until it completes, which keeps Jetty's threads free for probes.
 */
final class TlsConnections extends AbstractConnectionFactory implements ConnectionFactory.Detecting {
    private final Tls tls;
    private final Security security;
    private final ConnectionFactory http;

    TlsConnections(Tls tls, Security security, ConnectionFactory http) {
        super("tls");
        this.tls = tls;
        this.security = security;
        this.http = http;
    }

    @Override
    public Detection detect(ByteBuffer first) {
        return first.get(first.position()) == Tls.FIRST_BYTE ? Detection.RECOGNIZED : Detection.NOT_RECOGNIZED;
    }

    @Override
    public Connection newConnection(Connector connector, EndPoint socket) {
        ClientConnection client = ClientEndPoint.clientOf(socket);
        SSLEngine engine = tls.acceptClient();
        engine.setWantClientAuth(true);
        client.encryptedBy(engine);
        Handshake handshake = new Handshake(client, connector.getExecutor());
        SslConnection connection = new Encrypted(connector, socket, engine, handshake);
        connection.setRenegotiationAllowed(false);
        connection.addHandshakeListener(handshake);
        EndPoint plain = connection.getSslEndPoint();
        plain.setConnection(http.newConnection(connector, plain));
        return connection;
    }

    /** Tracks one handshake and chooses the threads for its connection. */
    private final class Handshake implements SslHandshakeListener, Executor {
        private final ClientConnection client;
        private final Executor afterwards;
        private final AtomicBoolean isOver = new AtomicBoolean();

        Handshake(ClientConnection client, Executor afterwards) {
            this.client = client;
            this.afterwards = afterwards;
        }

        @Override
        public void execute(Runnable task) {
            if (isOver.get()) {
                afterwards.execute(task);
            } else {
                client.queueHandshake(task);
            }
        }

        @Override
        public void handshakeSucceeded(Event event) {
            isOver.set(true);
            client.handshakeDone();
        }

        @Override
        public void handshakeFailed(Event event, Throwable failure) {
            isOver.set(true);
            boolean hasLeft = failure.getCause() instanceof IOException cause && !(cause instanceof SSLException);
            if (!hasLeft && client.slot().isUnauthenticated()) {
                security.handshakeFailed(client.remote(), failure);
            }
        }
    }

    private static final class Encrypted extends SslConnection {
        private final Handshake handshake;

        Encrypted(Connector connector, EndPoint socket, SSLEngine engine, Handshake handshake) {
            super(connector.getByteBufferPool(), handshake, null, socket, engine, false, false);
            this.handshake = handshake;
        }

        @Override
        public void onFillable() {
            if (handshake.isOver.get()) {
                super.onFillable();
            } else {
                handshake.execute(super::onFillable);
            }
        }

        @Override
        protected SslEndPoint newSslEndPoint() {
            return new SslEndPoint() {
                @Override
                public int fill(ByteBuffer buffer) throws IOException {
                    // Jetty also fills an empty buffer, to advance a handshake while it is writing.
                    return buffer.capacity() == 0
                            ? super.fill(buffer)
                            : handshake.client.lines().fill(buffer, super::fill);
                }
            };
        }
    }
}
