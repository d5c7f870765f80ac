package io.gokafka.api.security;

/** How far security is switched on. Brokers with neighbouring modes work together, so a cluster moves by rolling restarts. */
public enum SecurityMode {
    /** No TLS, no logins, no rules. */
    OFF,
    /** Ports take TLS and logins as well as plain connections. The broker connects to the others in plain. */
    ALLOWED,
    /** As {@link #ALLOWED}, but the broker connects to the others by TLS. */
    PREFERRED,
    /** Ports take TLS only, and nothing is allowed without a rule. */
    REQUIRED;

    /** Whether the broker connects to other brokers by TLS. */
    public boolean connectsByTls() {
        return this == PREFERRED || this == REQUIRED;
    }
}
