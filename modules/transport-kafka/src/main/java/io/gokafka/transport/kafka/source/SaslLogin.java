package io.gokafka.transport.kafka.source;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gokafka.api.source.SourceException;
import io.gokafka.common.thread.CryptoThreads;
import java.io.IOException;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.apache.kafka.common.security.scram.internals.ScramSaslClient;

/** Authenticates to a source broker with PLAIN or SCRAM. Does not use JAAS, so no login module is loaded. */
final class SaslLogin {
    /** Kafka allows up to 16,384 iterations. More than 99,999 would only tie up a thread. */
    private static final Pattern TOO_MANY_ITERATIONS = Pattern.compile(",i=\\d{6}");

    private final BrokerConnection connection;
    private final ConnectionSettings.Login login;
    private long sessionMillis;

    private SaslLogin(BrokerConnection connection, ConnectionSettings.Login login) {
        this.connection = connection;
        this.login = login;
    }

    /** Returns the session lifetime, if the broker limits it. Throws {@link SourceException} if authentication fails. */
    static Optional<Duration> run(BrokerConnection connection, ConnectionSettings.Login login) throws IOException {
        SaslLogin sasl = new SaslLogin(connection, login);
        sasl.chooseMechanism();
        if (login.mechanism().equals("PLAIN")) {
            var _ = sasl.exchange(("\0" + login.user() + "\0" + login.password()).getBytes(UTF_8));
        } else {
            sasl.scram();
        }
        return sasl.sessionMillis > 0
                ? Optional.of(Duration.ofMillis(Math.min(sasl.sessionMillis, Integer.MAX_VALUE)))
                : Optional.empty();
    }

    private void chooseMechanism() throws IOException {
        SaslHandshakeResponseData answer = connection.call(
                ReadRequest.SASL_HANDSHAKE, new SaslHandshakeRequestData().setMechanism(login.mechanism()));
        if (answer.errorCode() != Errors.NONE.code()) {
            throw refused(
                    answer.mechanisms().isEmpty()
                            ? "SASL is not enabled on the listener; set security.protocol to PLAINTEXT or SSL"
                            : "the listener offers " + String.join(", ", answer.mechanisms())
                                    + "; set sasl.mechanism accordingly");
        }
    }

    private void scram() throws IOException {
        SaslClient client;
        try {
            client = new ScramSaslClient(ScramMechanism.forMechanismName(login.mechanism()), this::fill);
        } catch (NoSuchAlgorithmException e) {
            throw refused("this JVM does not support the mechanism's hash function");
        }
        byte[] challenge = exchange(respond(client, new byte[0]).orElseThrow());
        if (TOO_MANY_ITERATIONS.matcher(new String(challenge, UTF_8)).find()) {
            throw refused("the broker requires more than 99,999 iterations");
        }
        byte[] proof =
                CryptoThreads.PASSWORDS.call(() -> respond(client, challenge)).orElseThrow();
        var _ = respond(client, exchange(proof)); // checks that the broker knows the password too
    }

    private Optional<byte[]> respond(SaslClient client, byte[] challenge) {
        try {
            return Optional.ofNullable(client.evaluateChallenge(challenge));
        } catch (SaslException | RuntimeException e) {
            throw refused("the broker's SCRAM message is invalid; check that the address belongs to the source");
        }
    }

    private void fill(Callback[] callbacks) {
        for (Callback callback : callbacks) {
            if (callback instanceof NameCallback name) {
                name.setName(login.user());
            } else if (callback instanceof PasswordCallback password) {
                password.setPassword(login.password().toCharArray());
            }
        }
    }

    private byte[] exchange(byte[] message) throws IOException {
        SaslAuthenticateResponseData answer =
                connection.call(ReadRequest.SASL_AUTHENTICATE, new SaslAuthenticateRequestData().setAuthBytes(message));
        if (answer.errorCode() != Errors.NONE.code()) {
            // Omit the broker's error message, because it could echo the password.
            throw refused("invalid username or password; check the --source-config file");
        }
        sessionMillis = answer.sessionLifetimeMs();
        return answer.authBytes();
    }

    private SourceException refused(String why) {
        return new SourceException.Refused(
                SourceException.Reason.LOGIN,
                "authentication failed for " + login + " on source broker " + connection.address() + ": " + why);
    }
}
