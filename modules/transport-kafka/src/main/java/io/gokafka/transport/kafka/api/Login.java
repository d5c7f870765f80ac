package io.gokafka.transport.kafka.api;

import io.gokafka.api.access.Logins;
import io.gokafka.api.access.SaslExchange;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.security.Session;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * A connection's client identity and the state of its SASL authentication. A client may re-authenticate as the same user before its session
 * expires (KIP-368). The connection is closed after a failure.
 *
 * <p>Confined to the connection's reader thread, but any thread may call {@link #session}.
 */
public final class Login {
    private final Optional<Logins> logins;
    private final List<String> mechanisms;
    private final boolean encrypted;
    private final String remote;
    private volatile Optional<Session> session;
    private @Nullable SaslExchange exchange;
    private volatile boolean isUnframed;
    private boolean hasFailed;

    private Login(
            Optional<Logins> logins,
            List<String> mechanisms,
            boolean encrypted,
            String remote,
            Optional<Session> session) {
        this.logins = logins;
        this.mechanisms = mechanisms;
        this.encrypted = encrypted;
        this.remote = remote;
        this.session = session;
    }

    /** Creates the state for a listener without SASL, where the client is anonymous or identified by its certificate. */
    public static Login as(Session session) {
        return new Login(Optional.empty(), List.of(), false, "", Optional.of(session));
    }

    /** Creates the state for a SASL listener. */
    public static Login bySasl(Logins logins, List<String> mechanisms, boolean encrypted, String remote) {
        return new Login(Optional.of(logins), mechanisms, encrypted, remote, Optional.empty());
    }

    /** Empty until the client has authenticated for the first time. */
    public Optional<Session> session() {
        return session;
    }

    /** Whether an API is part of authentication. */
    public static boolean isStep(ApiKeys key) {
        return key == ApiKeys.API_VERSIONS || key == ApiKeys.SASL_HANDSHAKE || key == ApiKeys.SASL_AUTHENTICATE;
    }

    /** Why a request is not allowed now; empty if it is allowed. */
    public Optional<String> objection(ApiKeys key) {
        if (hasFailed) {
            return Optional.of("the client sent another request after failing authentication");
        }
        if (isStep(key)) {
            return Optional.empty();
        }
        if (session.isEmpty() || exchange != null) {
            return Optional.of("the client sent " + key + " without authenticating; clients must set security.protocol="
                    + (encrypted ? "SASL_SSL" : "SASL_PLAINTEXT"));
        }
        // The broker itself rejects Metadata on an ended session, with an error that makes clients reconnect.
        return session.filter(known -> key != ApiKeys.METADATA || !known.isByCertificate())
                .flatMap(Session::ended);
    }

    /** Handles SaslHandshake, which selects the mechanism. */
    public SaslHandshakeResponseData handshake(SaslHandshakeRequestData request, Call call) {
        SaslHandshakeResponseData response = new SaslHandshakeResponseData();
        if (logins.isEmpty() || exchange != null) {
            return response.setErrorCode(Errors.ILLEGAL_SASL_STATE.code());
        }
        response.setMechanisms(mechanisms);
        if (!response.mechanisms().contains(request.mechanism())) {
            logins.get()
                    .logRejection(
                            remote,
                            "this listener supports the SASL mechanisms " + response.mechanisms() + ", not "
                                    + request.mechanism());
            fail(call);
            return response.setErrorCode(Errors.UNSUPPORTED_SASL_MECHANISM.code());
        }
        try {
            exchange = logins.get().sasl(request.mechanism(), remote);
        } catch (RequestException e) {
            throw tryAgain(e);
        }
        isUnframed = call.version() == 0;
        return response;
    }

    /** Handles SaslAuthenticate, which carries one SASL message. */
    public SaslAuthenticateResponseData authenticate(SaslAuthenticateRequestData request, Call call)
            throws InterruptedException {
        SaslAuthenticateResponseData response = new SaslAuthenticateResponseData();
        if (exchange == null) {
            return response.setErrorCode(Errors.ILLEGAL_SASL_STATE.code())
                    .setErrorMessage(
                            logins.isEmpty()
                                    ? "SASL is not enabled on this listener: set security.protocol to PLAINTEXT or SSL in the client"
                                    : "SaslHandshake must be sent first");
        }
        try {
            response.setAuthBytes(step(request.authBytes()));
            return response.setSessionLifetimeMs(session.flatMap(Session::lifetime)
                    .map(left -> Math.max(1, left.toMillis()))
                    .orElse(0L));
        } catch (RequestException e) {
            fail(call);
            if (e.code().isRetriable()) {
                throw tryAgain(e);
            }
            return response.setErrorCode(Errors.SASL_AUTHENTICATION_FAILED.code())
                    .setErrorMessage(e.getMessage());
        }
    }

    /** Whether the client used version 0 of the handshake, as clients older than Kafka 1.0 do. May be called from any thread. */
    public boolean isUnframed() {
        return isUnframed;
    }

    /** Whether the next message is a raw SASL token with no request header, as it is after version 0 of the handshake. */
    public boolean expectsBareMessage() {
        return isUnframed && exchange != null;
    }

    /** Responds to one SASL message; throws {@link RequestException} if authentication fails. */
    public byte[] step(byte[] message) throws InterruptedException {
        SaslExchange running = Objects.requireNonNull(exchange);
        byte[] answer = running.respond(message);
        Optional<Session> next = running.session();
        if (next.isPresent()) {
            if (session.filter(before -> !before.user().equals(next.get().user()))
                    .isPresent()) {
                throw new RequestException(
                        ErrorCode.UNAUTHENTICATED, "cannot re-authenticate a connection as a different user");
            }
            session = next;
            exchange = null;
        }
        return answer;
    }

    private void fail(Call call) {
        hasFailed = true;
        call.hangUp().run();
    }

    /** Clients treat every authentication error code as fatal, but retry after a disconnect. */
    private static ConnectionEndException tryAgain(RequestException why) {
        return new ConnectionEndException(String.valueOf(why.getMessage()));
    }
}
