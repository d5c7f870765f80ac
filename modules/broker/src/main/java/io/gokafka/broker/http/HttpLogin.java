package io.gokafka.broker.http;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.security.Logins;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.Right;
import io.gokafka.api.security.Security;
import io.gokafka.api.security.Session;
import java.util.Optional;

/** Tells who has sent a request: by its {@code Authorization} header, else by its certificate. Both count over HTTPS only. */
public record HttpLogin(Security security) {
    /** The client id of requests that came over HTTP. */
    public static final String CLIENT_ID = "http";

    /** The client of a request; throws {@link RequestException} as {@link Logins} do, and when a login is required and missing. */
    public RequestContext client(HttpRequest request) throws InterruptedException {
        Optional<Session> session = session(request);
        if (session.isEmpty() && security.isRequired()) {
            throw new RequestException(
                    ErrorCode.UNAUTHENTICATED,
                    request.peer().tls().isEmpty()
                            ? "this broker needs https and a login"
                            : "this broker needs a login: a password, a token or a client certificate");
        }
        return new RequestContext(CLIENT_ID, request.peer().remote()).with(session.orElse(Session.ANONYMOUS));
    }

    /** The same for a client that must have the right to describe the cluster. */
    public RequestContext observer(HttpRequest request) throws InterruptedException {
        RequestContext client = client(request);
        security.rights()
                .check(client, Right.cluster(Operation.DESCRIBE), request.path())
                .ifPresent(refusal -> {
                    throw refusal.toException();
                });
        return client;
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

    /** A refusal as text. A browser is asked for a password only where that would be encrypted. */
    static HttpAnswer refusal(RequestException why, HttpRequest request) {
        HttpAnswer answer =
                HttpAnswer.error(HttpAnswer.statusOf(why.code()), why.failure().message());
        return why.code() == ErrorCode.UNAUTHENTICATED && request.peer().tls().isPresent()
                ? answer.with("WWW-Authenticate: Basic realm=\"gokafka\", charset=\"UTF-8\"")
                : answer;
    }
}
