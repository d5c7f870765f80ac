package io.gokafka.broker.lifecycle;

import io.gokafka.api.config.ConfigException;
import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.consensus.Consensus;
import io.gokafka.api.consensus.ConsensusAbility;
import io.gokafka.api.consensus.ConsensusProvider;
import io.gokafka.broker.config.ConsensusNames;
import io.gokafka.broker.config.LoadedConfig;
import io.gokafka.broker.config.PluginKeys;
import io.gokafka.broker.datadir.ConsensusFile;
import io.gokafka.broker.datadir.DataDirectory;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.List;

/**
 * The installed consensus plugins and their settings. A broker's plugin is determined by the configuration, then by the data directory, and
 * finally by the cluster that it joins.
 *
 * <p>Threading: confined to the startup thread.
 */
record ConsensusPlugins(LoadedConfig config, PluginLookup plugins) {
    private static final System.Logger LOG = System.getLogger(ConsensusPlugins.class.getName());

    /** The plugin to use until a cluster specifies another. {@link ConsensusFile#check} verifies the result under the directory lock. */
    ConsensusProvider initial(Path directory) {
        return isConfigured() || !DataDirectory.isOfMember(directory)
                ? configured()
                : neededBy(
                        "data directory " + directory,
                        ConsensusFile.read(directory).orElse(ConsensusNames.BUILTIN));
    }

    /** Returns the choice for an empty data directory. */
    ConsensusChoice ofEmptyDirectory() {
        return new ConsensusChoice(
                config.settings().get(PluginKeys.CONSENSUS),
                !isConfigured(),
                name -> LoadedPlugins.checkSecurity(config.settings(), neededBy("the cluster", name)));
    }

    private ConsensusProvider configured() {
        try {
            return provider(config.settings().get(PluginKeys.CONSENSUS));
        } catch (ConfigException e) {
            throw new ConfigException(e.getMessage() + ". " + ConsensusNames.ALIAS_HINT);
        }
    }

    private ConsensusProvider neededBy(String owner, String name) {
        try {
            return provider(name);
        } catch (ConfigException e) {
            throw new ConfigException(
                    owner + " uses consensus=" + name + ", so install that plugin on this broker: " + e.getMessage());
        }
    }

    ConsensusProvider provider(String name) {
        return plugins.consensusForTools(name);
    }

    /** The keys of the other installed plugins, if the configuration sets any consensus key. */
    List<ConfigKey<?>> keysBeside(ConsensusProvider chosen) {
        if (!config.hasKeyUnder("consensus.")) {
            return List.of();
        }
        List<String> own = chosen.settings().stream().map(ConfigKey::name).toList();
        return plugins.consensusKeys().stream()
                .filter(key -> !own.contains(key.name()))
                .distinct()
                .toList();
    }

    /** Logs the final choice, and the settings that have no effect as a result. */
    ConsensusProvider announce(String name) {
        ConsensusProvider provider = plugins.consensus(name);
        keysBeside(provider).stream()
                .filter(key -> config.origin(key).isPresent())
                .forEach(key ->
                        LOG.log(Level.WARNING, "Setting {0} has no effect with consensus={1}", key.name(), name));
        return provider;
    }

    /** Logs what a plugin does not support, as far as that is known before a replica is open. */
    void warnOfGaps(String name, Consensus started) {
        ConsensusGaps.warn(name, plugins.lackedByConsensus(name));
        ConsensusGaps.warn(name, ConsensusAbility.lackedBy(started));
    }

    private boolean isConfigured() {
        return config.settings().isSet(PluginKeys.CONSENSUS);
    }
}
