package io.gokafka.transport.grpc.client;

import io.gokafka.api.request.Failure;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.security.ClientSecurity;
import io.gokafka.transport.grpc.codec.Failures;
import io.gokafka.transport.grpc.codec.Headers;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.IdentityCipherSuiteFilter;
import io.netty.handler.ssl.JdkSslContext;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Adds TLS and credentials to a channel. */
final class SecureChannels {
    private static final ApplicationProtocolConfig HTTP_2 = new ApplicationProtocolConfig(
            ApplicationProtocolConfig.Protocol.ALPN,
            ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
            ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
            "h2");

    private SecureChannels() {}

    static void secure(NettyChannelBuilder builder, ClientSecurity security) {
        builder.sslContext(new JdkSslContext(
                security.tls(), true, null, IdentityCipherSuiteFilter.INSTANCE, HTTP_2, ClientAuth.NONE, null, false));
        security.authorization().ifPresent(header -> builder.intercept(new Authorization(header)));
    }

    /** Fails a call before it is sent, because HTTP/2's own error for an oversized header is unhelpful. */
    private static final class RejectedCall<Q, A> extends ClientCall<Q, A> {
        private final Failure why;

        RejectedCall(Failure why) {
            this.why = why;
        }

        @Override
        public void start(ClientCall.Listener<A> listener, Metadata headers) {
            Thread.startVirtualThread(() -> listener.onClose(Failures.status(why), Failures.trailers(why)));
        }

        @Override
        public void request(int messages) {}

        @Override
        public void cancel(@Nullable String message, @Nullable Throwable cause) {}

        @Override
        public void halfClose() {}

        @Override
        public void sendMessage(Q message) {}
    }

    private record Authorization(Supplier<String> header) implements ClientInterceptor {
        @Override
        public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
            String value = header.get();
            try {
                Headers.checkAuthorization(value);
            } catch (RequestException e) {
                return new RejectedCall<>(e.failure());
            }
            return new ForwardingClientCall.SimpleForwardingClientCall<>(next.newCall(method, options)) {
                @Override
                public void start(ClientCall.Listener<A> listener, Metadata headers) {
                    headers.put(Headers.AUTHORIZATION, value);
                    super.start(listener, headers);
                }
            };
        }
    }
}
