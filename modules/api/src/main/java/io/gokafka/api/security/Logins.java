package io.gokafka.api.security;

import io.gokafka.api.request.RequestException;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLSession;

/**
 * Checks who clients are. {@code remote} is always the client's address, as {@code host:port}.
 *
 * <p><b>Threading.</b> Safe for use by several threads. A login blocks for up to ten seconds after repeated failures.
 *
 * <p><b>Failure.</b> A {@link RequestException} whose message may be told to the client; the broker logs the full reason. Its code is
 * {@code UNAUTHENTICATED} for wrong credentials, and a retriable one when the broker cannot tell now.
 */
public interface Logins {
    /** The SASL mechanisms that are on. Those that send a secret as it is are offered only if TLS or the network protects the connection. */
    List<String> mechanisms(boolean encrypted);

    /** Begins a login by one of the {@link #mechanisms}. */
    SaslExchange sasl(String mechanism, String remote);

    /** Logs in by the value of an {@code Authorization} header that came over TLS: {@code Basic} or {@code Bearer}. */
    Session byHeader(String authorization, String remote) throws InterruptedException;

    /** Logs in by the client's certificate; empty when it has shown none. */
    Optional<Session> byCertificate(SSLSession tls, String remote);

    /** Logs, at a bounded rate, that the transport itself has refused a client, as after a failed handshake. Never blocks. */
    void refused(String remote, String why);
}
