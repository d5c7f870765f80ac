package io.gokafka.transport.grpc.server;

import io.gokafka.api.HostPort;
import io.gokafka.api.access.Security;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.security.Session;
import io.gokafka.common.port.ConnectionSlot;
import io.gokafka.transport.grpc.codec.Failures;
import io.gokafka.transport.grpc.codec.Headers;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Authenticates the caller before any of its messages are read, and stores it in the context for the handlers. */
final class Callers implements ServerInterceptor {
    private static final Context.Key<RequestContext> CALLER =
            Context.keyWithDefault("gokafka-caller", RequestContext.LOCAL);

    private final Security security;

    Callers(Security security) {
        this.security = security;
    }

    /** The caller of the current call. */
    static RequestContext current() {
        return CALLER.get();
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        @Nullable SocketAddress remote = call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR);
        @Nullable ConnectionLogin login = call.getAttributes().get(Handshakes.LOGIN);
        Optional<ConnectionSlot> slot = Optional.ofNullable(login).map(ConnectionLogin::slot);
        Optional<ConnectionSlot> withoutRights;
        RequestContext caller;
        try {
            Session session = session(login, headers.get(Headers.AUTHORIZATION), text(remote));
            withoutRights = slot.filter(ConnectionSlot::hasNoPermissions);
            if (withoutRights.isPresent()) {
                UnprivilegedCalls.awaitTurn(withoutRights.get());
            }
            caller = new RequestContext(Headers.clientId(headers), text(remote)).with(session);
        } catch (RequestException | InterruptedException e) {
            Failure failure = Responses.failure(e);
            call.close(Failures.status(failure), Failures.trailers(failure));
            if (login != null) {
                login.refused();
            }
            return new ServerCall.Listener<>() {};
        }
        CurrentCall.get().begin(call, slot);
        Context context = ResponsePace.in(Context.current().withValue(CALLER, caller), call.getAttributes());
        ServerCall.Listener<Q> listener =
                CurrentCall.get().releasingAtEnd(Contexts.interceptCall(context, call, headers, next));
        return withoutRights.isPresent() ? new UnprivilegedCalls<>(listener, withoutRights.get()) : listener;
    }

    /** Ignores a password that was sent without TLS. */
    private Session session(@Nullable ConnectionLogin login, @Nullable String authorization, String remote)
            throws InterruptedException {
        if (authorization != null) {
            Headers.checkAuthorization(authorization);
        }
        Optional<Session> session = login == null ? Optional.empty() : login.of(authorization);
        if (session.isEmpty() && security.isRequired()) {
            security.logRejection(remote, "the client called grpc-addr without credentials");
            throw new RequestException(
                    ErrorCode.UNAUTHENTICATED,
                    "this broker requires authentication: provide a password, token or client certificate");
        }
        return session.orElse(Session.ANONYMOUS);
    }

    static String text(@Nullable SocketAddress address) {
        if (address instanceof InetSocketAddress inet) {
            return new HostPort(inet.getAddress().getHostAddress(), inet.getPort()).toString();
        }
        return String.valueOf(address);
    }
}
