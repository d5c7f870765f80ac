package io.gokafka.api.access;

import io.gokafka.api.security.SecurityMode;
import io.gokafka.api.security.Tls;
import java.util.Optional;

/**
 * The security services that the broker gives a plugin that listens on a port. They are valid until the plugin is closed.
 *
 * @param mode whether plaintext connections may be accepted
 * @param tls empty if the broker has no certificate, or security is disabled
 * @param logins empty if security is disabled
 * @param rights checks clients' permissions
 * @param quotas tracks clients' usage
 * @param connections limits the connections per address, across all client ports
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

    /** Whether plaintext connections must be rejected. */
    public boolean isRequired() {
        return mode == SecurityMode.REQUIRED;
    }

    /** Like {@link Logins#logRejection}. */
    public void logRejection(String remote, String why) {
        logins.ifPresent(log -> log.logRejection(remote, why));
    }

    /** Logs a failed TLS handshake with its innermost reason, which says what is wrong with a certificate. */
    public void handshakeFailed(String remote, Throwable failure) {
        Throwable root = failure;
        while (root.getCause() != null && root.getCause().getMessage() != null) {
            root = root.getCause();
        }
        logRejection(remote, "the TLS handshake failed: " + root.getMessage());
    }
}
