package io.gokafka.broker.lifecycle;

import io.gokafka.api.BrokerId;
import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.consensus.Consensus;
import io.gokafka.api.transport.ClientTransport;
import io.gokafka.api.transport.Transport;
import io.gokafka.broker.clock.ClusterClock;
import io.gokafka.broker.config.BrokerConfig;
import io.gokafka.broker.datadir.DataDirectory;
import io.gokafka.broker.datadir.Identity;
import io.gokafka.broker.request.RequestRouter;
import java.util.List;

/** The results of the phases that {@link BrokerStartup} runs before the {@link BrokerCore}. They are closed after the core. */
record BrokerBase(
        BrokerConfig config,
        Listeners listeners,
        ClusterMember member,
        IdentityGuard identityGuard,
        Engines engines,
        RunningBroker running) {

    BrokerId id() {
        return config.id();
    }

    LoadedPlugins plugins() {
        return member.plugins();
    }

    DataDirectory directory() {
        return member.directory();
    }

    OwnProcess own() {
        return member.calls().own();
    }

    Identity identity() {
        return member.identity();
    }

    ClientTransport connections() {
        return member.calls().connections();
    }

    Consensus consensus() {
        return engines.consensus();
    }

    List<Transport> transports() {
        return listeners.transports();
    }

    RequestRouter router() {
        return listeners.router();
    }

    ClusterClock clock() {
        return listeners.clock();
    }

    PeerAnswers answers() {
        return listeners.answers();
    }

    StatusView status() {
        return listeners.status();
    }

    <T> T setting(ConfigKey<T> key) {
        return plugins().settings().get(key);
    }
}
