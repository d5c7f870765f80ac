package io.gokafka.launcher.embedded;

import io.gokafka.api.HostPort;
import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.request.Requests;
import io.gokafka.api.transport.AcceptedConnection;
import io.gokafka.api.transport.Transport;
import io.gokafka.api.transport.TransportContext;
import io.gokafka.api.transport.TransportProvider;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The client ports of one run of a test broker. They can be closed before the broker, because a killed broker sends no more responses. The
 * gRPC port can be opened late, so that a broker used only by Kafka clients starts without loading gRPC.
 *
 * <p>Thread-safe.
 */
final class Listeners implements AutoCloseable {
    private final Optional<HostPort> lateGrpc;
    private final SharedPlugins plugins;
    private final List<Transport> open = new ArrayList<>();
    private @Nullable Supplier<Transport> postponed;
    private volatile Predicate<AcceptedConnection> othersOfPostponed = connection -> false;
    private volatile @Nullable Requests requests;

    /** With {@code lateGrpc}, the port at that address is opened only by {@link #openGrpc}. */
    Listeners(Optional<HostPort> lateGrpc, SharedPlugins plugins) {
        this.plugins = plugins;
        this.lateGrpc = lateGrpc;
    }

    /** The broker's request handler; empty until the first transport has started. */
    Optional<Requests> requests() {
        return Optional.ofNullable(requests);
    }

    TransportProvider wrap(TransportProvider plugin) {
        return new TransportProvider() {
            @Override
            public String name() {
                return plugin.name();
            }

            @Override
            public List<ConfigKey<?>> settings() {
                return plugin.settings();
            }

            @Override
            public boolean supportsSecurity() {
                return plugin.supportsSecurity();
            }

            @Override
            public Transport start(TransportContext context) {
                return listen(plugin, context);
            }
        };
    }

    private synchronized Transport listen(TransportProvider plugin, TransportContext context) {
        requests = context.requests();
        if (lateGrpc.isPresent() && plugin.name().equals("grpc")) {
            postponed = () -> plugin.start(context);
            return new PostponedPort(lateGrpc.get());
        }
        if (plugin.name().equals("kafka")) {
            plugins.awaitWarmUp(); // the broker starts this transport last, just before consensus
        }
        Transport real = plugin.start(context);
        open.add(real);
        return new OpenPort(real);
    }

    synchronized void openGrpc() {
        if (postponed != null) {
            Transport real = postponed.get();
            postponed = null;
            open.add(real);
            real.offerForeignConnectionsTo(othersOfPostponed);
        }
    }

    /** Closes all ports. Idempotent. */
    @Override
    public synchronized void close() {
        postponed = null;
        while (!open.isEmpty()) {
            open.removeLast().close();
        }
    }

    private final class PostponedPort implements Transport {
        private final HostPort address;

        PostponedPort(HostPort address) {
            this.address = address;
        }

        @Override
        public HostPort boundAddress() {
            return address;
        }

        @Override
        public HostPort advertisedAddress() {
            return address;
        }

        @Override
        public void offerForeignConnectionsTo(Predicate<AcceptedConnection> others) {
            othersOfPostponed = others;
        }

        @Override
        public void close() {
            Listeners.this.close();
        }
    }

    /** Keeps a transport from being closed twice. */
    private final class OpenPort implements Transport {
        private final Transport real;

        OpenPort(Transport real) {
            this.real = real;
        }

        @Override
        public HostPort boundAddress() {
            return real.boundAddress();
        }

        @Override
        public HostPort advertisedAddress() {
            return real.advertisedAddress();
        }

        @Override
        public Map<String, HostPort> namedListeners() {
            return real.namedListeners();
        }

        @Override
        public List<HostPort> plainAddresses() {
            return real.plainAddresses();
        }

        @Override
        public List<String> warnings() {
            return real.warnings();
        }

        @Override
        public void offerForeignConnectionsTo(Predicate<AcceptedConnection> others) {
            real.offerForeignConnectionsTo(others);
        }

        @Override
        public boolean adopt(AcceptedConnection connection) {
            return real.adopt(connection);
        }

        @Override
        public void close() {
            Listeners.this.close();
        }
    }
}
