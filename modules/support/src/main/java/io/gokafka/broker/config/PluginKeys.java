package io.gokafka.broker.config;

import io.gokafka.api.config.ConfigKey;
import java.util.List;

/** Which plugins a broker uses, and where they are. */
public final class PluginKeys {
    public static final ConfigKey<String> STORAGE = ConfigKey.text(
            "storage",
            "rocksdb",
            "The name of the storage plugin. \"gokafka plugins list\" shows the installed plugins. A data"
                    + " directory keeps the storage that wrote it, also without this setting."
                    + " Without this setting, a new directory gets its cluster's default. Each start logs the storage with the reason.");

    /** The consensus of a new cluster whose founders do not set one. */
    public static final String DEFAULT_CONSENSUS = ConsensusNames.JGROUPS_RAFT;

    public static final ConfigKey<String> CONSENSUS = new ConfigKey<>(
            "consensus",
            DEFAULT_CONSENSUS,
            "text",
            "The consensus plugin of a new cluster: jgroups-raft, or builtin (also called jgroups). All brokers of a cluster run the same one,"
                    + " and it cannot be changed later. Without this setting, a data directory keeps the plugin that wrote it, and a new broker"
                    + " follows its cluster.",
            ConsensusNames::stored);
    public static final ConfigKey<List<String>> TRANSPORTS = ConfigKey.list(
            "transports",
            "grpc,kafka",
            "The names of the transport plugins that serve clients. A plugin that you name must be installed."
                    + " A default plugin that is not installed is skipped.");

    public static final ConfigKey<List<String>> PLUGIN_DIRS = ConfigKey.list(
            "plugin-dirs",
            "",
            "More directories with plugins, beside the installation's plugins directory. Each subdirectory"
                    + " with jars is one plugin.");

    private PluginKeys() {}

    /** All keys of this class, in the order of the reference. */
    public static List<ConfigKey<?>> all() {
        return List.of(STORAGE, CONSENSUS, TRANSPORTS, PLUGIN_DIRS);
    }
}
