package io.gokafka.broker.lifecycle;

import io.gokafka.api.config.ConfigException;
import io.gokafka.api.consensus.ConsensusException;
import io.gokafka.api.transport.ClientTransport;
import io.gokafka.api.transport.TransportException;
import io.gokafka.broker.config.BrokerConfig;
import io.gokafka.broker.config.LoadedConfig;
import io.gokafka.broker.extension.BrokerFeature;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Optional;

/** Starts a broker in phases, each of which returns what the next one needs. If a phase fails, the earlier ones are closed in reverse order. */
public final class BrokerStartup {
    private static final System.Logger LOG = System.getLogger(BrokerStartup.class.getName());

    private BrokerStartup() {}

    /**
     * Starts a broker.
     *
     * @param features what the broker does in addition to storing records, in installation order
     * @throws ConfigException as documented for {@code Broker.start}
     */
    public static RunningBroker start(
            LoadedConfig config, PluginLookup plugins, List<BrokerFeature> features, String version) {
        Closer parts = new Closer();
        try {
            return start(LoadedPlugins.load(config, plugins, features), features, version, parts);
        } catch (TransportException | ConsensusException e) {
            parts.close();
            throw new ConfigException(String.valueOf(e.getMessage())); // failed to bind an address
        } catch (InterruptedException e) {
            parts.close();
            Thread.currentThread().interrupt();
            throw new ConfigException("startup was interrupted");
        } catch (RuntimeException | Error e) {
            parts.close();
            throw e;
        }
    }

    private static RunningBroker start(
            LoadedPlugins plugins, List<BrokerFeature> features, String version, Closer parts)
            throws InterruptedException {
        BrokerConfig config = BrokerConfig.from(plugins.settings());
        LockedDirectory disk = LockedDirectory.open(config, plugins, parts);
        // Before anything is written, so that an address in use changes nothing.
        Listeners listeners = Listeners.start(config, plugins, features, disk, parts);
        ClientTransport connections =
                parts.add("connections", plugins.connect(listeners.security().toPeers()));
        ClusterMember member = new ClusterDiscovery(config, plugins, disk, listeners, connections).find();
        RunningBroker running = new RunningBroker(listeners.info(), config.dataDirectory(), parts, listeners.router());
        IdentityGuard guard = admit(config, member, listeners, running);
        Engines engines = Engines.start(config, member, listeners, parts);
        startCore(new BrokerBase(config, listeners, member, guard, engines, running), version, parts);
        LOG.log(
                Level.INFO,
                "Started broker {0} in cluster {1}: {2}",
                config.id(),
                member.identity().clusterId(),
                listeners.endpoints());
        return running;
    }

    /** Waits until the other brokers have no objection to this process, and only then upgrades its data directory. */
    private static IdentityGuard admit(
            BrokerConfig config, ClusterMember member, Listeners listeners, RunningBroker running)
            throws InterruptedException {
        member.upgrade()
                .checkMembers(member.calls().connections(), member.progress().addresses());
        IdentityGuard guard =
                new IdentityGuard(member.directory(), config, member.calls(), listeners.answers(), running);
        guard.await();
        StatusView status = listeners.status();
        member.upgrade()
                .migrate(member.plugins().consensus().name(), progress -> status.suspend(Optional.of(progress)));
        status.suspend(Optional.empty());
        return guard;
    }

    private static void startCore(BrokerBase base, String version, Closer parts) {
        BrokerCore core = parts.add("core", new BrokerCore(base));
        base.member().record(base.answers()); // deferred for a new cluster, so that a failed startup creates none
        base.directory().forgetId();
        try {
            core.start(version);
        } finally {
            base.running().startEnded();
        }
    }
}
