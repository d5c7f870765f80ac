package io.gokafka.api.security;

import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;

/**
 * A broker's certificate and trust. Both contexts remain the same objects when the files change, and new connections get the new
 * certificate.
 *
 * <p>An inter-broker engine, or one that has negotiated HTTP/2, fails with an {@code SSLException} once the peer's certificate is no longer
 * valid. For other connections, {@link Session#ended} reports this. The expiry of a broker's certificate does not close open connections.
 */
public interface Tls {
    /** The first byte of a connection that begins with a TLS handshake. */
    int FIRST_BYTE = 22;

    /** The context for client ports. It trusts every unrevoked certificate from the configured authorities. */
    SSLContext clients();

    /** The context for both ends of connections between brokers. It trusts only brokers' certificates. */
    SSLContext brokers();

    /** An engine for an accepted client connection. It does not request a certificate unless told to. */
    SSLEngine acceptClient();

    /** An engine for an accepted connection that must come from a broker. */
    SSLEngine acceptBroker();

    /** An engine for a connection to another broker. */
    SSLEngine connectToBroker();
}
