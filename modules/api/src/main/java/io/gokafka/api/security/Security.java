package io.gokafka.api.security;

import java.util.Optional;

/**
 * What the broker gives a plugin that listens on a port. It is valid until the plugin is closed.
 *
 * @param mode whether plain connections may be taken
 * @param tls absent when the broker has no certificate, and when security is off
 * @param logins absent when security is off
 * @param rights what clients may do
 * @param quotas how much clients may do
 * @param connections the connections of all ports for clients, by address
 */
public record Security(
        SecurityMode mode,
        Optional<Tls> tls,
        Optional<Logins> logins,
        Rights rights,
        Quotas quotas,
        AddressLimit connections) {
    /** No security and no limits. */
    public static final Security OFF = new Security(
            SecurityMode.OFF, Optional.empty(), Optional.empty(), Rights.ALL, Quotas.NONE, AddressLimit.NONE);

    /** Whether plain connections must be refused. */
    public boolean isRequired() {
        return mode == SecurityMode.REQUIRED;
    }

    /** As {@link Logins#refused}. */
    public void refused(String remote, String why) {
        logins.ifPresent(log -> log.refused(remote, why));
    }

    /** Logs a failed TLS handshake with its innermost reason, which says what is wrong with a certificate. */
    public void handshakeFailed(String remote, Throwable failure) {
        Throwable root = failure;
        while (root.getCause() != null && root.getCause().getMessage() != null) {
            root = root.getCause();
        }
        refused(remote, "the TLS handshake failed: " + root.getMessage());
    }
}
