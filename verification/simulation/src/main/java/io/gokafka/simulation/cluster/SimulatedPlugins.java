package io.gokafka.simulation.cluster;

import io.gokafka.api.HostPort;
import io.gokafka.api.access.Security;
import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.config.Settings;
import io.gokafka.api.consensus.Consensus;
import io.gokafka.api.consensus.ConsensusContext;
import io.gokafka.api.consensus.ConsensusProvider;
import io.gokafka.api.objects.ObjectStore;
import io.gokafka.api.objects.ObjectStoreProvider;
import io.gokafka.api.storage.Storage;
import io.gokafka.api.storage.StorageContext;
import io.gokafka.api.storage.StorageProvider;
import io.gokafka.api.transport.ClientTransport;
import io.gokafka.api.transport.ClientTransportProvider;
import io.gokafka.api.transport.Transport;
import io.gokafka.api.transport.TransportContext;
import io.gokafka.api.transport.TransportProvider;
import io.gokafka.raft.RaftSettings;
import io.gokafka.transport.kafka.server.KafkaApis;
import io.gokafka.transport.kafka.server.ServerSettings;
import java.lang.reflect.Method;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The entry points of the plugins that connect a broker to the simulated disk and network. {@code META-INF/services} lists them. */
public final class SimulatedPlugins {
    static final String NAME = "simulated";
    static final String KAFKA = "simulated-kafka";
    private static final RaftSettings.Keys RAFT = new RaftSettings.Keys("consensus." + NAME + '.');

    private SimulatedPlugins() {}

    /** The machine's {@link Disk}. */
    public static final class OfStorage implements StorageProvider {
        @Override
        public String name() {
            return NAME;
        }

        @Override
        public List<ConfigKey<?>> settings() {
            return List.of();
        }

        @Override
        public Storage open(StorageContext context) {
            return BrokerProcess.current().machine().disk().open();
        }
    }

    /** The run's {@link SimulatedBucket}. */
    public static final class OfObjects implements ObjectStoreProvider {
        @Override
        public String name() {
            return NAME;
        }

        @Override
        public List<ConfigKey<?>> settings() {
            return List.of();
        }

        @Override
        public ObjectStore open(URI location, Settings settings) {
            return BrokerProcess.current().cluster().bucket();
        }
    }

    /** The real Raft groups, without JGroups. */
    public static final class OfConsensus implements ConsensusProvider {
        @Override
        public String name() {
            return NAME;
        }

        @Override
        public List<ConfigKey<?>> settings() {
            return RAFT.all();
        }

        @Override
        public Consensus start(ConsensusContext context) {
            return SimulatedConsensus.start(BrokerProcess.current(), context, RAFT.read(context.settings()));
        }

        /** JGroups calls at the address of a missing member every 0.4 to 1.2 s. */
        @Override
        public boolean awaitPeer(HostPort bindAddress, Security security, Duration atMost) {
            Cluster cluster = BrokerProcess.current().cluster();
            Machine machine = BrokerProcess.current().machine();
            try {
                Thread.sleep(Duration.ofMillis(
                        Math.min(atMost.toMillis(), cluster.chance().between(0, 1_200))));
            } catch (InterruptedException e) {
                return false;
            }
            return cluster.running().stream()
                    .filter(other -> !other.process().isPaused())
                    .filter(other -> cluster.network().connects(other.machine().node(), machine.node()))
                    .flatMap(other -> other.consensus.stream())
                    .anyMatch(other -> other.calls(machine.id()));
        }
    }

    /** Both ends of the transport between brokers, in the place of gRPC. */
    public static final class OfNativeApi implements TransportProvider, ClientTransportProvider {
        @Override
        public String name() {
            return NAME;
        }

        @Override
        public List<ConfigKey<?>> settings() {
            return List.of();
        }

        @Override
        public Transport start(TransportContext context) {
            BrokerProcess broker = BrokerProcess.current();
            broker.nativePort = Optional.of(context.requests());
            return new Port(broker.machine().address(Machine.NATIVE_PORT), () -> broker.nativePort = Optional.empty());
        }

        @Override
        public ClientTransport open(Settings settings) {
            BrokerProcess broker = BrokerProcess.current();
            return new NativeCalls(broker.cluster(), broker.machine().node());
        }
    }

    /** The real APIs of the Kafka protocol, with their error codes, without sockets and frames. */
    public static final class OfKafkaApi implements TransportProvider {
        @Override
        public String name() {
            return KAFKA;
        }

        @Override
        public List<ConfigKey<?>> settings() {
            return ServerSettings.KEYS;
        }

        @Override
        public Transport start(TransportContext context) {
            BrokerProcess broker = BrokerProcess.current();
            broker.kafkaPort = Optional.of(servedApis(context));
            return new Port(broker.machine().address(Machine.KAFKA_PORT), () -> broker.kafkaPort = Optional.empty());
        }
    }

    private static KafkaApis servedApis(TransportContext context) {
        try {
            Method of = Class.forName("io.gokafka.transport.kafka.ServedApis")
                    .getDeclaredMethod("of", TransportContext.class, ServerSettings.class);
            of.setAccessible(true); // only the plugin's own provider calls it otherwise
            return (KafkaApis) of.invoke(null, context, ServerSettings.of(context.settings()));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    private record Port(HostPort boundAddress, Runnable closing) implements Transport {
        @Override
        public HostPort advertisedAddress() {
            return boundAddress;
        }

        @Override
        public void close() {
            closing.run();
        }
    }
}
