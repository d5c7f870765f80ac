package io.gokafka.transport.grpc.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gokafka.api.access.Logins;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.security.Session;
import io.gokafka.common.port.ConnectionSlot;
import java.security.MessageDigest;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * The login of one TLS connection. Every call carries the password and checking it takes milliseconds, so the last session is cached while
 * it is valid. Thread-safe.
 */
final class ConnectionLogin {
    /** A connection loses its slot after this many consecutive rejected calls. Reconnecting means queuing for a handshake. */
    private static final int MAX_REJECTIONS = 64;

    private final Logins logins;
    private final SSLSession tls;
    private final GuardedConnection connection;
    private final String remote;
    private final AtomicInteger refusals = new AtomicInteger();
    private byte[] header = {};
    private Optional<Session> session = Optional.empty();

    ConnectionLogin(Logins logins, SSLSession tls, GuardedConnection connection) {
        this.logins = logins;
        this.tls = tls;
        this.connection = connection;
        remote = connection.slot().remote();
    }

    ConnectionSlot slot() {
        return connection.slot();
    }

    /** Authenticates a call by its header, or else by the certificate. Fails like {@link Logins} and {@link ConnectionSlot#loggedIn}. */
    synchronized Optional<Session> of(@Nullable String authorization) throws InterruptedException {
        byte[] sent = authorization == null ? new byte[0] : authorization.getBytes(UTF_8);
        if (session.isEmpty()
                || !MessageDigest.isEqual(sent, header)
                || session.get().ended().isPresent()) {
            if (!slot().received(0)) {
                throw new RequestException(ErrorCode.UNAVAILABLE, "the connection was closed; reconnect and try again");
            }
            Optional<Session> next = authorization == null
                    ? logins.byCertificate(tls, remote)
                    : Optional.of(logins.byHeader(authorization, remote));
            if (next.isPresent()) {
                connection.loggedIn(next.get());
                refusals.set(0);
            }
            session = next;
            header = sent;
        }
        return session;
    }

    /** Records a call that failed authentication. */
    void refused() {
        if (refusals.incrementAndGet() > MAX_REJECTIONS) {
            slot().evict("more than " + MAX_REJECTIONS + " calls failed authentication");
        }
    }
}
