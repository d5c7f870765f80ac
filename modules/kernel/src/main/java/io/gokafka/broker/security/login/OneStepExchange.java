package io.gokafka.broker.security.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gokafka.api.access.SaslExchange;
import io.gokafka.api.security.Session;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A single-message SASL exchange, as used by PLAIN and OAUTHBEARER. */
final class OneStepExchange implements SaslExchange {
    /** Checks the message. */
    interface Check {
        Session of(String message) throws InterruptedException;
    }

    private final Check check;
    private @Nullable Session session;

    OneStepExchange(Check check) {
        this.check = check;
    }

    @Override
    public byte[] respond(byte[] message) throws InterruptedException {
        session = check.of(new String(message, UTF_8));
        return new byte[0];
    }

    @Override
    public Optional<Session> session() {
        return Optional.ofNullable(session);
    }
}
