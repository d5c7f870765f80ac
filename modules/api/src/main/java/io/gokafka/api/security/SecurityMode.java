package io.gokafka.api.security;

/** How much security is enabled. Brokers in adjacent modes interoperate, so a cluster can change modes with rolling restarts. */
public enum SecurityMode {
    /** No TLS, authentication or ACLs. */
    OFF,
    /** Ports accept TLS and logins as well as plaintext connections. The broker connects to its peers in plaintext. */
    ALLOWED,
    /** Like {@link #ALLOWED}, but the broker connects to its peers over TLS. */
    PREFERRED,
    /** Ports accept only TLS, and nothing is allowed without an ACL. */
    REQUIRED;

    /** Whether the broker connects to other brokers over TLS. */
    public boolean connectsByTls() {
        return this == PREFERRED || this == REQUIRED;
    }
}
