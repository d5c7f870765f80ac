package io.gokafka.broker.lifecycle;

import io.gokafka.api.config.ConfigException;
import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.config.Settings;
import io.gokafka.api.consensus.ConsensusProvider;
import io.gokafka.api.objects.ObjectStore;
import io.gokafka.api.schema.SchemaFormats;
import io.gokafka.api.security.ClientSecurity;
import io.gokafka.api.security.SecurityMode;
import io.gokafka.api.security.Tls;
import io.gokafka.api.source.SourceProvider;
import io.gokafka.api.storage.StorageContext;
import io.gokafka.api.transport.ClientTransport;
import io.gokafka.api.transport.ClientTransportProvider;
import io.gokafka.api.transport.TransportProvider;
import io.gokafka.broker.config.BrokerConfig;
import io.gokafka.broker.config.BrokerKeys;
import io.gokafka.broker.config.BrokerSettings;
import io.gokafka.broker.config.LoadedConfig;
import io.gokafka.broker.config.PluginKeys;
import io.gokafka.broker.config.SecurityKeys;
import io.gokafka.broker.extension.BrokerFeature;
import io.gokafka.broker.extension.ObjectStores;
import java.lang.System.Logger.Level;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The configured plugins, and the configuration after validation against their keys.
 *
 * @param storages the storage engines to choose from
 * @param consensuses the consensus plugins to choose from
 * @param consensus the consensus plugin; for an empty data directory, provisional until the broker has a cluster
 * @param transports the transports, in configuration order
 * @param betweenBrokers the client side of the first transport that has one
 * @param sources finds a source by name when a link first needs it
 * @param schemaFormats the schema formats, which are loaded on first use
 * @param objectStores opens object stores, whose plugins are loaded on first use
 * @param featureNames the features loaded from plugin directories
 * @param settings all settings, each of them known and valid
 * @param keys the keys of all settings except those of storage and consensus plugins
 */
record LoadedPlugins(
        StoragePlugins storages,
        ConsensusPlugins consensuses,
        ConsensusProvider consensus,
        List<TransportProvider> transports,
        ClientTransportProvider betweenBrokers,
        Function<String, SourceProvider> sources,
        SchemaFormats schemaFormats,
        ObjectStores objectStores,
        List<String> featureNames,
        Settings settings,
        List<ConfigKey<?>> keys) {

    private static final System.Logger LOG = System.getLogger(LoadedPlugins.class.getName());

    static LoadedPlugins load(LoadedConfig config, PluginLookup plugins, List<BrokerFeature> features) {
        BrokerConfig broker = BrokerConfig.from(config.settings());
        BrokerConfig.PluginChoice choice = broker.plugins();
        StoragePlugins storages = new StoragePlugins(config, plugins);
        List<ConfigKey<?>> storageKeys = storages.mentionedKeys();
        ConsensusPlugins consensuses = new ConsensusPlugins(config, plugins);
        ConsensusProvider consensus = consensuses.initial(broker.dataDirectory());
        boolean chosen = config.settings().isSet(PluginKeys.TRANSPORTS);
        List<TransportProvider> transports = choice.transports().stream()
                .flatMap(name -> (chosen ? Optional.of(plugins.transport(name)) : ifInstalled(name, plugins)).stream())
                .toList();
        List<ConfigKey<?>> keys = new ArrayList<>(BrokerKeys.all());
        features.forEach(feature -> keys.addAll(feature.settings()));
        transports.forEach(t -> keys.addAll(t.settings()));
        plugins.objectStoreNames().stream()
                .filter(name -> config.hasKeyUnder("object-store." + name + "."))
                .forEach(name -> keys.addAll(plugins.objectStore(name).settings()));
        Settings settings =
                config.resolve(Stream.of(keys, storageKeys, consensus.settings(), consensuses.keysBeside(consensus))
                        .flatMap(List::stream)
                        .toList());
        checkSecurity(settings, consensus);
        transports.forEach(t -> checkSecurity(settings, "transport " + t.name(), t.supportsSecurity()));
        return new LoadedPlugins(
                storages,
                consensuses,
                consensus,
                transports,
                betweenBrokers(choice.transports(), plugins),
                plugins::source,
                plugins.schemaFormats(),
                new PluginStores(plugins, settings),
                plugins.featureNames(),
                settings,
                keys);
    }

    /** Returns a copy that uses the consensus plugin of the broker's cluster. */
    LoadedPlugins withConsensus(String name) {
        return new LoadedPlugins(
                storages,
                consensuses,
                consensuses.provider(name),
                transports,
                betweenBrokers,
                sources,
                schemaFormats,
                objectStores,
                featureNames,
                settings,
                keys);
    }

    private record PluginStores(PluginLookup plugins, Settings settings) implements ObjectStores {
        @Override
        public ObjectStore open(URI location) {
            List<String> names = plugins.objectStoreNames();
            if (!names.contains(location.getScheme())) {
                throw new ConfigException(
                        "no plugin supports the object store " + location + "; supported schemes: " + names);
            }
            return plugins.objectStore(location.getScheme()).open(location, settings);
        }
    }

    static void checkSecurity(Settings settings, ConsensusProvider consensus) {
        checkSecurity(settings, "consensus " + consensus.name(), consensus.supportsSecurity());
    }

    private static void checkSecurity(Settings settings, String plugin, boolean isSupported) {
        if (!isSupported && settings.get(SecurityKeys.MODE) == SecurityMode.REQUIRED) {
            throw new ConfigException("security=required, but the plugin for " + plugin
                    + " does not support TLS or authentication: remove it or use security=preferred");
        }
    }

    /** Connections to the other brokers.  */
    ClientTransport connect(Optional<Tls> tls) {
        return tls.isEmpty()
                ? betweenBrokers.open(settings)
                : betweenBrokers.open(settings, ClientSecurity.of(tls.get().brokers()));
    }

    /** Loads a transport that was not explicitly configured, so its plugin may have been removed. */
    private static Optional<TransportProvider> ifInstalled(String name, PluginLookup plugins) {
        try {
            return Optional.of(plugins.transport(name));
        } catch (ConfigException e) {
            LOG.log(Level.WARNING, "Transport {0} is unavailable: {1}", name, e.getMessage());
            return Optional.empty();
        }
    }

    private static ClientTransportProvider betweenBrokers(List<String> names, PluginLookup plugins) {
        ConfigException problem = new ConfigException("no transport is configured");
        for (String name : names) {
            try {
                return plugins.clientTransport(name);
            } catch (ConfigException e) {
                problem = e;
            }
        }
        throw new ConfigException("brokers communicate over one of the configured transports ("
                + String.join(", ", names) + "), but none of them provides a client: " + problem.getMessage());
    }

    /** All settings and keys of a broker with the given storage engine. An unset {@code consensus} is reported as the plugin in use. */
    BrokerSettings settingsWith(String storage) {
        List<ConfigKey<?>> all = new ArrayList<>(keys);
        all.replaceAll(key -> key.equals(PluginKeys.CONSENSUS)
                ? ConfigKey.text(key.name(), consensus.name(), key.description())
                : key);
        all.addAll(consensus.settings());
        BrokerSettings described = storages.settings(storage, all);
        Map<String, String> values = new HashMap<>(described.settings().values());
        values.putAll(settings.values());
        values.replace(PluginKeys.CONSENSUS.name(), consensus.name()); // the stored name, even if an alias was set
        return new BrokerSettings(new Settings(values), described.keys());
    }

    /** The context for a storage engine in one directory. */
    StorageContext storageContext(String storage, Path folder) {
        return new StorageContext(folder, settingsWith(storage).settings(), Clock.systemUTC());
    }

    /** The plugin names, for display. */
    List<String> names(String storage) {
        List<String> names = new ArrayList<>(List.of("storage=" + storage, "consensus=" + consensus.name()));
        transports.forEach(t -> names.add("transport=" + t.name()));
        featureNames.forEach(name -> names.add("feature=" + name));
        return names;
    }
}
