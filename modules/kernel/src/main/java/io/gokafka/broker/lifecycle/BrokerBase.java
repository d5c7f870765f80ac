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
import io.gokafka.broker.request.TopicIndex;
import io.gokafka.broker.security.BrokerSecurity;
import java.util.List;

/** The components that {@link BrokerStartup} creates before the {@link BrokerCore}. They are closed after the core. */
record BrokerBase(
        BrokerConfig config,
        LoadedPlugins plugins,
        DataDirectory directory,
        IdentityGuard identityGuard,
        Consensus consensus,
        List<Transport> transports,
        RequestRouter router,
        TopicIndex topics,
        BrokerSecurity security,
        ClusterClock clock,
        PeerAnswers answers,
        StatusView status,
        RunningBroker running) {
    BrokerId id() {
        return config.id();
    }

    <T> T setting(ConfigKey<T> key) {
        return plugins.settings().get(key);
    }

    OwnProcess own() {
        return identityGuard.calls().own();
    }

    Identity identity() {
        return own().identity();
    }

    ClientTransport connections() {
        return identityGuard.calls().connections();
    }
}
