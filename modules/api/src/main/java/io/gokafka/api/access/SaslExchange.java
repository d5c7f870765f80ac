package io.gokafka.api.access;

import io.gokafka.api.security.Session;
import java.util.Optional;

/** The server side of one SASL login. Not thread-safe. */
public interface SaslExchange {
    /**
     * Responds to a client message. It may block or fail as described in {@link Logins}.
     *
     * @return the message for the client; may be empty
     */
    byte[] respond(byte[] message) throws InterruptedException;

    /** The session, once the login is complete. */
    Optional<Session> session();
}
