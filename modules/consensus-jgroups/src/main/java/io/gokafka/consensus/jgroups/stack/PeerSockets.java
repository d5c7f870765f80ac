package io.gokafka.consensus.jgroups.stack;

import io.gokafka.api.security.Security;
import io.gokafka.api.security.Tls;
import io.gokafka.api.tls.TlsSocket;
import java.io.EOFException;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.util.Optional;
import javax.net.ssl.SSLException;
import org.jgroups.util.DefaultSocketFactory;

/**
 * The sockets between brokers. JGroups waits for each new connection's first bytes on its one accepting thread, so a {@link PeerListener}
 * stands before it. JGroups' own TLS cannot take plain peers beside encrypted ones, which switching a running cluster needs, and it closes
 * with a reset. So JGroups gets sockets that look plain.
 */
final class PeerSockets extends DefaultSocketFactory {
    /** A broker that has just started needs a second or two on a busy machine. */
    static final int HANDSHAKE_MILLIS = 5000;

    private final Security security;

    PeerSockets(Security security) {
        this.security = security;
    }

    @Override
    public ServerSocket createServerSocket(String service) throws IOException {
        return new PeerListener(security);
    }

    @Override
    public Socket createSocket(String service) throws IOException {
        Optional<Tls> tls = security.tls().filter(_ -> security.mode().connectsByTls());
        return tls.isPresent() ? new Outgoing(tls.get()) : super.createSocket(service);
    }

    private final class Outgoing extends TlsSocket {
        private final Tls tls;

        Outgoing(Tls tls) {
            this.tls = tls;
        }

        @Override
        public void connect(SocketAddress peer, int timeoutMillis) throws IOException {
            super.connect(peer, timeoutMillis);
            setSoTimeout(HANDSHAKE_MILLIS);
            try {
                handshake(tls.connectToBroker());
            } catch (SSLException | EOFException e) {
                security.handshakeFailed(remote(), e);
                throw e;
            }
            setSoTimeout(0);
        }
    }
}
