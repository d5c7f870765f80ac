package io.gokafka.consensus.stack;

import io.gokafka.api.access.Security;
import java.io.IOException;
import java.io.InputStream;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.Executor;
import org.jgroups.util.DefaultSocketFactory;

/**
 * Creates the sockets between brokers. JGroups waits for each new connection's first bytes on its single acceptor thread, so a
 * {@link PeerListener} sits in front of it. JGroups' own TLS closes with a reset, and cannot mix plaintext and encrypted peers, which
 * enabling TLS on a running cluster requires. TLS is therefore handled here, and JGroups sees what look like plain sockets.
 */
final class PeerSockets extends DefaultSocketFactory {
    /** The read timeout during a TLS handshake. A broker that has just started needs a second or two on a busy machine. */
    static final int HANDSHAKE_MILLIS = 5000;

    /** Platform threads, so that a link recovers immediately even while the broker's virtual threads are all busy. */
    static final Executor HANDSHAKE_THREADS = PooledThreads.of("peer-handshake", 16);

    private final Security security;
    private final PeerHandshakes handshakes = new PeerHandshakes();
    private final SignsOfLife signs = new SignsOfLife();

    PeerSockets(Security security) {
        this.security = security;
    }

    @Override
    public ServerSocket createServerSocket(String service) throws IOException {
        return new PeerListener(security, System::nanoTime, signs);
    }

    @Override
    public Socket createSocket(String service) throws IOException {
        if (connectsByTls()) {
            return new OutgoingTlsSocket(security, security.tls().orElseThrow(), handshakes, signs);
        }
        return new Socket() {
            @Override
            public InputStream getInputStream() throws IOException {
                return signs.watch(super.getInputStream());
            }
        };
    }

    boolean connectsByTls() {
        return security.tls().isPresent() && security.mode().connectsByTls();
    }

    SignsOfLife signs() {
        return signs;
    }

    PeerHandshakes handshakes() {
        return handshakes;
    }
}
