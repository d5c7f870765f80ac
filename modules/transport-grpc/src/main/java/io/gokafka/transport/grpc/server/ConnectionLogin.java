package io.gokafka.transport.grpc.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gokafka.api.security.Logins;
import io.gokafka.api.security.Session;
import java.security.MessageDigest;
import java.util.Optional;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * The login of one encrypted connection. Each call carries the password, and checking it takes milliseconds, so the last session is kept
 * while it lasts. Safe for use by several threads.
 */
final class ConnectionLogin {
    private final Logins logins;
    private final SSLSession tls;
    private final String remote;
    private byte[] header = {};
    private Optional<Session> session = Optional.empty();

    ConnectionLogin(Logins logins, SSLSession tls, String remote) {
        this.logins = logins;
        this.tls = tls;
        this.remote = remote;
    }

    /** The session of a call, by its header, else by the certificate; fails as {@link Logins} does. */
    synchronized Optional<Session> of(@Nullable String authorization) throws InterruptedException {
        byte[] sent = authorization == null ? new byte[0] : authorization.getBytes(UTF_8);
        if (session.isEmpty()
                || !MessageDigest.isEqual(sent, header)
                || session.get().ended().isPresent()) {
            session = authorization == null
                    ? logins.byCertificate(tls, remote)
                    : Optional.of(logins.byHeader(authorization, remote));
            header = sent;
        }
        return session;
    }
}
