package io.gokafka.api.security;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * A client's authenticated identity. Sessions come from {@code Logins}, and a transport puts one in each request's context.
 *
 * <p><b>Threading.</b> Thread-safe, and never blocks.
 */
public interface Session {
    /** A client that has not logged in. ACLs call it {@code User:ANONYMOUS}. */
    Session ANONYMOUS = () -> "ANONYMOUS";

    /**
     * Represents a token's groups when the broker does not read them. The deny rules of every group then apply, but no group's allow rules.
     */
    String UNKNOWN_GROUPS = "*";

    /** The user's name. */
    String user();

    /** The identity provider groups in the client's token. Passwords and certificates carry no groups. */
    default Set<String> groups() {
        return Set.of();
    }

    /** Whether the client presented a broker's certificate. */
    default boolean isBroker() {
        return false;
    }

    /** Whether the client authenticated with a certificate rather than a password or token. */
    default boolean isByCertificate() {
        return false;
    }

    /** The session's remaining lifetime, if it ends at a known time. */
    default Optional<Duration> lifetime() {
        return Optional.empty();
    }

    /**
     * Whether the client must log in again soon, because its credential was replaced and only a new login can show whether its password is
     * still correct. The session remains valid until then. A transport should close the connection at a moment when that fails no request.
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
