package io.gokafka.launcher.embedded;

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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The transport for one test broker's requests to its peers, which fail where the {@link Network} is cut. The real transport opens on the
 * first request, because a single broker sends none and loading gRPC would dominate its startup.
 */
record PeerConnections(ClientTransportProvider plugin, Network network, int self) implements ClientTransportProvider {
    @Override
    public String name() {
        return plugin.name();
    }

    @Override
    public ClientTransport open(Settings settings) {
        return new Pool(() -> plugin.open(settings));
    }

    @Override
    public ClientTransport open(Settings settings, ClientSecurity security) {
        return new Pool(() -> plugin.open(settings, security));
    }

    private final class Pool implements ClientTransport {
        private final Supplier<ClientTransport> opener;
        private final ReentrantLock lock = new ReentrantLock();
        private @Nullable ClientTransport opened;
        private boolean isClosed;

        Pool(Supplier<ClientTransport> opener) {
            this.opener = opener;
        }

        @Override
        public Requests broker(HostPort address) {
            return new Requests() {
                @Override
                public <R extends Response> CompletableFuture<R> submit(Request<R> request, RequestContext context) {
                    ClientTransport transport =
                            network.connects(self, network.ownerOf(address.port())) ? unlessClosed() : null;
                    return transport == null
                            ? CompletableFuture.failedFuture(
                                    new RequestException(ErrorCode.UNAVAILABLE, address + " is unreachable"))
                            : transport.broker(address).submit(request, context);
                }
            };
        }

        private @Nullable ClientTransport unlessClosed() {
            lock.lock();
            try {
                if (opened == null && !isClosed) {
                    opened = opener.get();
                }
                return opened;
            } finally {
                lock.unlock();
            }
        }

        @Override
        public void close() {
            ClientTransport transport;
            lock.lock();
            try {
                isClosed = true;
                transport = opened;
                opened = null;
            } finally {
                lock.unlock();
            }
            if (transport != null) {
                transport.close();
            }
        }
    }
}
