package io.gokafka.broker.plugin;

import io.gokafka.api.access.Security;
import io.gokafka.api.config.ConfigException;
import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.config.Settings;
import io.gokafka.api.consensus.Consensus;
import io.gokafka.api.request.Requests;
import io.gokafka.api.transport.TopicDirectory;
import io.gokafka.broker.extension.BrokerFeature;
import io.gokafka.broker.extension.FeatureContext;
import io.gokafka.broker.extension.FeatureState;
import io.gokafka.broker.http.HttpPort;
import io.gokafka.broker.security.access.FeatureRules;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.function.Supplier;

/** Wraps a feature from a plugin directory. Each call runs with the plugin's context class loader, and failures identify the plugin. */
final class PluginFeature implements BrokerFeature {
    private static final System.Logger LOG = System.getLogger(Plugins.class.getName());

    private final FoundPlugin plugin;
    private final BrokerFeature feature;

    PluginFeature(FoundPlugin plugin) {
        this.plugin = plugin;
        this.feature = (BrokerFeature) plugin.provider();
    }

    @Override
    public String name() {
        return plugin.name();
    }

    @Override
    public int order() {
        return call(feature::order);
    }

    @Override
    public List<ConfigKey<?>> settings() {
        return call(feature::settings);
    }

    @Override
    public void addRules(FeatureRules rules) {
        run(() -> feature.addRules(rules));
    }

    @Override
    public FeatureState state() {
        return call(feature::state);
    }

    @Override
    public Instance create(Settings settings, TopicDirectory topics) {
        LOG.log(
                Level.INFO,
                "Loaded feature plugin {0} (version {1}) from {2}",
                name(),
                plugin.version(),
                plugin.location());
        return new Running(call(() -> feature.create(settings, topics)));
    }

    private void run(Runnable action) {
        var _ = call(() -> {
            action.run();
            return true;
        });
    }

    private <T> T call(Supplier<T> action) {
        try {
            return PluginContext.withContextLoader(feature, action);
        } catch (LinkageError e) {
            throw new ConfigException("feature '" + name() + "' from " + plugin.location() + " cannot run: "
                    + Reasons.of(e) + "; rebuild it for this version of gokafka, or remove its directory");
        } catch (ConfigException e) {
            throw e;
        } catch (RuntimeException e) {
            LOG.log(Level.ERROR, "Feature " + name() + " failed", e);
            throw new ConfigException("feature '" + name() + "' from " + plugin.location() + " failed: " + Reasons.of(e)
                    + "; report this to the feature's author, or remove its directory");
        }
    }

    private final class Running implements Instance {
        private final Instance instance;

        Running(Instance instance) {
            this.instance = instance;
        }

        @Override
        public void install(FeatureContext context) {
            run(() -> instance.install(context));
        }

        @Override
        public List<HttpPort> ports() {
            return call(instance::ports);
        }

        @Override
        public Requests watch(Requests requests) {
            return call(() -> instance.watch(requests));
        }

        @Override
        public Consensus watch(Consensus consensus) {
            return call(() -> instance.watch(consensus));
        }

        @Override
        public Security watch(String transport, Security security) {
            return call(() -> instance.watch(transport, security));
        }
    }
}
