package io.gokafka.api.security;

import io.gokafka.api.tls.GuardedEngine;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;

/**
 * A broker's certificate and trust. Both contexts remain the same objects when the files change, and new connections get the new
 * certificate.
 *
 * <p>An inter-broker engine, or one that has negotiated HTTP/2, fails with an {@code SSLException} once the peer's certificate is no longer
 * valid. For other connections, {@link Session#ended} reports this. The expiry of a broker's certificate does not close open connections.
 *
 * @param clients for client ports; trusts every unrevoked certificate from the configured authorities
 * @param brokers for both ends of inter-broker connections; trusts only broker certificates
 */
public record Tls(SSLContext clients, SSLContext brokers) {
    /** The first byte of a connection that begins with a TLS handshake. */
    public static final int FIRST_BYTE = 22;

    /** An engine for an accepted client connection. It does not request a certificate unless told to. */
    public SSLEngine acceptClient() {
        SSLEngine engine = new GuardedEngine(clients.createSSLEngine());
        engine.setUseClientMode(false);
        return engine;
    }

    /** An engine for an accepted connection that must come from a broker. */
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
