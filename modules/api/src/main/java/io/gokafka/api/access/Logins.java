package io.gokafka.api.access;

import io.gokafka.api.request.RequestException;
import io.gokafka.api.security.Session;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLSession;

/**
 * Authenticates clients. {@code remote} is always the client's address, as {@code host:port}.
 *
 * <p><b>Threading.</b> Thread-safe. After repeated failures, a login blocks for up to ten seconds.
 *
 * <p><b>Failure.</b> Methods throw a {@link RequestException} whose message is safe to send to the client, and the broker logs the full
 * reason. Its code is {@code UNAUTHENTICATED} for wrong credentials, or a retriable code if the broker cannot check them right now.
 */
public interface Logins {
    /**
     * The enabled SASL mechanisms. Those that send a secret in the clear are offered only if TLS or the network protects the connection.
     */
    List<String> mechanisms(boolean encrypted);

    /** Starts a login with one of the {@link #mechanisms}. */
    SaslExchange sasl(String mechanism, String remote);

    /** Authenticates a {@code Basic} or {@code Bearer} {@code Authorization} header that was received over TLS. */
    Session byHeader(String authorization, String remote) throws InterruptedException;

    /** Authenticates the client's certificate; empty if it presented none. */
    Optional<Session> byCertificate(SSLSession tls, String remote);

    /** Logs, with rate limiting, that the transport itself rejected a client, for example after a failed handshake. Never blocks. */
    void logRejection(String remote, String why);
}
