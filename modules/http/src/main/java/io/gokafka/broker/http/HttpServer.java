package io.gokafka.broker.http;

import io.gokafka.api.HostPort;
import io.gokafka.api.access.Security;
import io.gokafka.api.config.ConfigException;

/**
 * The server on {@code http-addr} or on a feature's own port. It speaks HTTP/1.1 with keep-alive and chunked bodies, and serves plaintext
 * and TLS on the same port.
 *
 * <p><b>Lifecycle.</b> From {@link #start} to {@link #close}. <b>Threading.</b> Thread-safe. <b>Limits.</b> See {@link HttpLimits}.
 */
public interface HttpServer extends AutoCloseable {
    /**
     * Binds the address and starts serving.
     *
     * @param address the bind address; port 0 picks a free port
     * @throws ConfigException if the address cannot be bound; the message tells the operator what to do
     */
    static HttpServer start(HostPort address, HttpHandler handler, Security security) {
        return JettyServer.listen(address, handler, security);
    }

    /** The bound address, with the actual port even if 0 was requested. */
    HostPort boundAddress();

    /** Releases the address and aborts requests in progress, after giving those of {@linkplain HttpProfile#applications applications} up to 10 s to finish. Idempotent. */
    @Override
    void close();
}
