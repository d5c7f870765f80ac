package io.gokafka.distribution.apply;

import io.gokafka.api.HostPort;
import io.gokafka.api.config.Settings;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Requests;
import io.gokafka.api.request.Response;
import io.gokafka.api.security.ClientSecurity;
import io.gokafka.api.transport.ClientTransport;
import io.gokafka.api.transport.ClientTransportProvider;
import io.gokafka.cli.command.shared.Connector;
import io.gokafka.client.ClientConfig;
import io.gokafka.client.GokafkaClient;
import java.util.ServiceLoader;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/** Gives commands one shared connection, which saves a handshake and a login for each command. Can cut a command off, as a kill would. */
final class KillableConnector implements Connector, AutoCloseable {
    private final ClientConfig config;
    private final ClientTransportProvider grpc = ServiceLoader.load(ClientTransportProvider.class).stream()
            .map(ServiceLoader.Provider::get)
            .filter(provider -> provider.name().equals("grpc"))
            .findFirst()
            .orElseThrow();
    private final ClientTransport shared;
    private volatile Predicate<Request<?>> isLast = _ -> false;

    KillableConnector(ClientConfig secured) {
        config = secured;
        shared = grpc.open(Settings.defaults(), secured.security().orElseThrow());
    }

    /** The broker carries out a change that the predicate accepts. The command gets no answer to that change, and sends nothing more. */
    void killAfter(Predicate<Request<?>> change) {
        isLast = request -> isChange(request) && change.test(request);
    }

    private static boolean isChange(Request<?> request) {
        return request.getClass().getSimpleName().matches("(Alter|Create|Delete).*")
                && !request.toString().contains("validateOnly=true");
    }

    GokafkaClient connect() {
        return GokafkaClient.connect(config, new Run());
    }

    @Override
    public GokafkaClient connect(ClientConfig ignored) {
        return connect();
    }

    @Override
    public void close() {
        shared.close();
    }

    private final class Run implements ClientTransportProvider, ClientTransport {
        private volatile boolean isKilled;

        @Override
        public String name() {
            return grpc.name();
        }

        @Override
        public ClientTransport open(Settings settings) {
            return this;
        }

        @Override
        public ClientTransport open(Settings settings, ClientSecurity security) {
            return this;
        }

        @Override
        public Requests broker(HostPort address) {
            return new Requests() {
                @Override
                public <R extends Response> CompletableFuture<R> submit(Request<R> request, RequestContext context) {
                    return isKilled
                            ? killed()
                            : shared.broker(address)
                                    .submit(request, context)
                                    .thenCompose(response -> isLast.test(request)
                                            ? killed()
                                            : CompletableFuture.completedFuture(response));
                }
            };
        }

        private <R> CompletableFuture<R> killed() {
            isKilled = true;
            return CompletableFuture.failedFuture(new RequestException(ErrorCode.INVALID_REQUEST, "killed"));
        }

        @Override
        public void close() {}
    }
}
