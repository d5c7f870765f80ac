package io.gokafka.broker.http;

import io.gokafka.api.access.Logins;
import io.gokafka.api.access.Security;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.Right;
import io.gokafka.api.security.Session;
import java.util.Optional;

/**
 * Authenticates a request by its {@code Authorization} header, or else by its certificate, in both cases only over HTTPS. Every request is
 * authenticated afresh, so an open connection has no permission that a new one would lack.
 */
public record HttpLogin(Security security) {
    /** The client ID of HTTP requests. */
    public static final String CLIENT_ID = "http";

    /** The caller of a request. Throws {@link RequestException} if {@link Logins} rejects it, or if a required login is missing. */
    public RequestContext client(HttpRequest request) throws InterruptedException {
        Optional<Session> session = session(request);
        if (session.isEmpty() && security.isRequired()) {
            throw new RequestException(
                    ErrorCode.UNAUTHENTICATED,
                    request.peer().tls().isEmpty()
                            ? "this broker requires HTTPS and authentication"
                            : "this broker requires authentication with a password, token or client certificate");
        }
        return clientOf(request, session.orElse(Session.ANONYMOUS));
    }

    /** The caller of a request that presented a session. Throws {@link RequestException} if the session has ended. */
    public static RequestContext clientOf(HttpRequest request, Session session) throws InterruptedException {
        session.ended().ifPresent(why -> {
            throw new RequestException(ErrorCode.SESSION_ENDED, "the session has ended: " + why);
        });
        request.peer().loggedIn(session);
        return new RequestContext(CLIENT_ID, request.peer().remote()).with(session);
    }

    /** Like {@link #client}, but the caller must have permission to describe the cluster. */
    public RequestContext observer(HttpRequest request) throws InterruptedException {
        RequestContext client = client(request);
        security.rights()
                .check(client, Right.cluster(Operation.DESCRIBE), request.path())
                .ifPresent(refusal -> {
                    throw refusal.toException();
                });
        return client;
    }

    /** Whether the caller is unauthenticated. */
    public static boolean isAnonymous(RequestContext client) {
        return client.session().equals(Session.ANONYMOUS);
    }

    private Optional<Session> session(HttpRequest request) throws InterruptedException {
        HttpRequest.Peer peer = request.peer();
        if (peer.tls().isEmpty()) {
            return Optional.empty();
        }
        Logins logins = security.logins().orElseThrow();
        String header = request.header("authorization");
        return header.isEmpty()
                ? logins.byCertificate(peer.tls().get(), peer.remote())
                : Optional.of(logins.byHeader(header, peer.remote()));
    }

    /**
     * Adds the challenge to a 401 response, because clients such as wget send their password only after one. Passwords are requested only
     * over TLS. The console has its own login form, and marks its requests so that the browser shows no dialog.
     */
    public static HttpAnswer withChallenge(HttpAnswer answer, HttpRequest request) {
        return answer.status() == 401
                        && request.peer().tls().isPresent()
                        && request.header("x-requested-with").isEmpty()
                ? answer.with("WWW-Authenticate", "Basic realm=\"gokafka\", charset=\"UTF-8\"")
                : answer;
    }
}
