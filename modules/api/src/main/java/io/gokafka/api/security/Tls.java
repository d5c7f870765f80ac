package io.gokafka.api.security;

import io.gokafka.api.tls.GuardedEngine;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;

/**
 * A broker's certificate and trust. Both contexts stay the same objects when the files change: new connections get the new certificate.
 *
 * <p>An engine between brokers, and an engine that has agreed on HTTP/2, fails with an {@code SSLException} once the peer's certificate is
 * no longer valid. For other connections {@link Session#ended} tells that. The expiry of a broker's certificate ends no open connection.
 *
 * @param clients for ports of clients; trusts each certificate of the configured authorities that is not revoked
 * @param brokers for both ends of connections between brokers; trusts only the certificates of brokers
 */
public record Tls(SSLContext clients, SSLContext brokers) {
    /** The first byte of a connection that begins with a TLS handshake. */
    public static final int FIRST_BYTE = 22;

    /** An engine for an accepted connection of a client. It asks for no certificate unless it is told to. */
    public SSLEngine acceptClient() {
        SSLEngine engine = new GuardedEngine(clients.createSSLEngine());
        engine.setUseClientMode(false);
        return engine;
    }

    /** An engine for an accepted connection that must be a broker's. */
    public SSLEngine acceptBroker() {
        SSLEngine engine = new GuardedEngine(brokers.createSSLEngine());
        engine.setUseClientMode(false);
        engine.setNeedClientAuth(true);
        return engine;
    }

    /** An engine for a connection to another broker. */
    public SSLEngine connectToBroker() {
        SSLEngine engine = brokers.createSSLEngine();
        engine.setUseClientMode(true);
        return engine;
    }
}
