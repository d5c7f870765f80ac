package io.gokafka.api.security;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * Who a client has proved to be. Sessions come from {@link Logins}; a transport puts one into the context of each request.
 *
 * <p><b>Threading.</b> Safe for use by several threads; nothing waits.
 */
public interface Session {
    /** A client that has not logged in. Rules name it {@code User:ANONYMOUS}. */
    Session ANONYMOUS = () -> "ANONYMOUS";

    /** Stands for the groups of a token that the broker does not read. Each group's denials hold then, and no group's grants. */
    String UNKNOWN_GROUPS = "*";

    /** The user's name. */
    String user();

    /** The groups of the identity provider that the client's token names. A password or a certificate has no groups. */
    default Set<String> groups() {
        return Set.of();
    }

    /** Whether the client has shown the certificate of a broker. */
    default boolean isBroker() {
        return false;
    }

    /** Whether the client has logged in by a certificate, and not by a password or a token. */
    default boolean isByCertificate() {
        return false;
    }

    /** How long it lasts from now, if it ends at a known time. */
    default Optional<Duration> lifetime() {
        return Optional.empty();
    }

    /**
     * Whether the client must log in again soon: its credential was replaced, and only a new login shows whether its password still fits.
     * The session is valid meanwhile. A transport ends the connection at a moment at which no request fails by that.
     */
    default boolean needsNewLogin() {
        return false;
    }

    /**
     * Why the session has ended, if it has: the user was deleted, the password was changed, the token has expired, or the certificate is no
     * longer valid.
     */
    default Optional<String> ended() {
        return Optional.empty();
    }
}
