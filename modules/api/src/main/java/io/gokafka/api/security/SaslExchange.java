package io.gokafka.api.security;

import java.util.Optional;

/** The server's side of one SASL login. For one thread. */
public interface SaslExchange {
    /**
     * Answers a message of the client. May block, and fails, as {@link Logins} says.
     *
     * @return the message for the client; may be empty
     */
    byte[] answer(byte[] message) throws InterruptedException;

    /** The session, once the login is complete. */
    Optional<Session> session();
}
