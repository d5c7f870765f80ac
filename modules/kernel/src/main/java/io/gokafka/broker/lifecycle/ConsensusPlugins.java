package io.gokafka.broker.lifecycle;

import io.gokafka.api.config.ConfigException;
import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.consensus.Consensus;
import io.gokafka.api.consensus.ConsensusAbility;
import io.gokafka.api.consensus.ConsensusProvider;
import io.gokafka.broker.config.LoadedConfig;
import io.gokafka.broker.config.PluginKeys;
import io.gokafka.broker.datadir.ConsensusFile;
import io.gokafka.broker.datadir.DataDirectory;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The installed consensus plugins and their settings. The configuration chooses a broker's plugin, or else the data directory, or else the cluster
 * that the broker joins.
 *
 * <p>Threading: for the thread that starts the broker.
 */
record ConsensusPlugins(LoadedConfig config, PluginLookup plugins) {
    private static final System.Logger LOG = System.getLogger(ConsensusPlugins.class.getName());

    /** The plugin until a cluster names another one. {@link ConsensusFile#claim} checks the result under the directory's lock. */
    ConsensusProvider initial(Path directory) {
        Optional<String> written = isConfigured() || !DataDirectory.isOfMember(directory)
                ? Optional.empty()
                : ConsensusFile.read(directory);
        return written.map(name -> neededBy("data directory " + directory, name))
                .orElseGet(() -> provider(config.settings().get(PluginKeys.CONSENSUS)));
    }

    ConsensusChoice ofEmptyDirectory() {
        return new ConsensusChoice(
                config.settings().get(PluginKeys.CONSENSUS),
                !isConfigured(),
                name -> LoadedPlugins.checkSecurity(config.settings(), neededBy("the cluster", name)));
    }

    private ConsensusProvider neededBy(String owner, String name) {
        try {
            return provider(name);
        } catch (ConfigException e) {
            throw new ConfigException(
                    owner + " has consensus=" + name + ", so install that plugin on this broker: " + e.getMessage());
        }
    }

    ConsensusProvider provider(String name) {
        return plugins.consensusForTools(name);
    }

    /** The keys of the other installed plugins that the configuration sets. */
    List<ConfigKey<?>> keysSetBeside(ConsensusProvider chosen) {
        if (!config.hasKeyUnder("consensus.")) {
            return List.of();
        }
        List<String> own = chosen.settings().stream().map(ConfigKey::name).toList();
        return plugins.consensusKeys().stream()
                .filter(key -> !own.contains(key.name()) && config.origin(key).isPresent())
                .distinct()
                .toList();
    }

    /** Logs the final choice, and the settings that the choice leaves without effect. */
    ConsensusProvider announce(String name) {
        ConsensusProvider provider = plugins.consensus(name);
        keysSetBeside(provider)
                .forEach(key ->
                        LOG.log(Level.WARNING, "the setting {0} has no effect with consensus={1}", key.name(), name));
        return provider;
    }

    /** Logs what a plugin lacks, as far as that is known before a replica is open. */
    void warnOfGaps(String name, Consensus started) {
        ConsensusGaps.warn(name, plugins.lackedByConsensus(name));
        ConsensusGaps.warn(name, ConsensusAbility.lackedBy(started));
    }

    private boolean isConfigured() {
        return config.settings().isSet(PluginKeys.CONSENSUS);
    }
}
