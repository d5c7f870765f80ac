package io.gokafka.broker.config;

import io.gokafka.api.config.ConfigException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Loads a configuration from its sources. In increasing order of precedence, these are the keys' defaults, the configuration file, the
 * environment and the command line.
 */
public final class ConfigLoader {
    private ConfigLoader() {}

    /**
     * Reads the sources. {@link LoadedConfig#resolve} validates the keys later, once the plugins are known.
     *
     * @param file the file that the user named; otherwise the installation's {@code conf/gokafka.properties} is used if it exists
     * @param environment the process's environment; see {@link EnvironmentNames}
     * @param overrides the values from flags and {@code --set}, by key
     * @throws ConfigException if the file cannot be read, or has a line that is not a setting
     */
    public static LoadedConfig load(
            Optional<Path> file, Map<String, String> environment, Map<String, String> overrides) {
        Map<String, LoadedConfig.Entry> fromFile = file.or(Installation.current()::configFile)
                .map(ConfigFile::read)
                .orElseGet(Map::of);
        Map<String, LoadedConfig.Entry> fromCommand = new LinkedHashMap<>();
        overrides.forEach((key, value) -> fromCommand.put(key, new LoadedConfig.Entry(value, "on the command line")));
        return new LoadedConfig(fromFile, EnvironmentNames.settingsOf(environment), fromCommand);
    }
}
