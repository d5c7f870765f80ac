package io.gokafka.transport.grpc.client;

import io.gokafka.api.security.ClientSecurity;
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

/** Gives a channel TLS and a login. */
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

    private record Authorization(Supplier<String> header) implements ClientInterceptor {
        @Override
        public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
            return new ForwardingClientCall.SimpleForwardingClientCall<>(next.newCall(method, options)) {
                @Override
                public void start(ClientCall.Listener<A> listener, Metadata headers) {
                    headers.put(Headers.AUTHORIZATION, header.get());
                    super.start(listener, headers);
                }
            };
        }
    }
}
