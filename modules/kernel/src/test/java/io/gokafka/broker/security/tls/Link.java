package io.gokafka.broker.security.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.ByteBuffer;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;

/** Two TLS engines that are connected in memory. */
final class Link {
    private static final int ROOM = 64 << 10;

    final SSLEngine client;
    final SSLEngine server;
    private final ByteBuffer toServer = ByteBuffer.allocate(ROOM);
    private final ByteBuffer toClient = ByteBuffer.allocate(ROOM);
    private final ByteBuffer plain = ByteBuffer.allocate(ROOM);

    /** Shakes hands, and sends a byte each way. */
    Link(SSLEngine client, SSLEngine server) throws SSLException {
        this.client = client;
        this.server = server;
        client.setUseClientMode(true);
        client.beginHandshake();
        for (int i = 0; i < 12; i++) {
            move(client, 0, toServer, server);
            move(server, 0, toClient, client);
        }
        exchange();
    }

    /** A link whose engines are set up as gRPC sets them up. */
    static Link ofGrpc(SSLEngine client, SSLEngine server) throws SSLException {
        client.setUseClientMode(true);
        SSLParameters parameters = client.getSSLParameters();
        parameters.setApplicationProtocols(new String[] {"h2"});
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        client.setSSLParameters(parameters);
        server.setWantClientAuth(true);
        server.setHandshakeApplicationProtocolSelector((_, _) -> "h2");
        return new Link(client, server);
    }

    /** Sends a byte each way. */
    void exchange() throws SSLException {
        plain.clear();
        move(client, 1, toServer, server);
        move(server, 1, toClient, client);
        assertEquals(2, plain.position());
    }

    /** The subject of the certificate that the server has shown. */
    String shown() throws SSLException {
        return CertificateNames.subject((X509Certificate) client.getSession().getPeerCertificates()[0]);
    }

    private void move(SSLEngine from, int bytes, ByteBuffer wire, SSLEngine to) throws SSLException {
        from.wrap(ByteBuffer.allocate(bytes), wire);
        wire.flip();
        while (wire.hasRemaining() && to.unwrap(wire, plain).bytesConsumed() > 0) {
            for (Runnable task = to.getDelegatedTask(); task != null; task = to.getDelegatedTask()) {
                task.run();
            }
        }
        wire.compact();
    }
}
