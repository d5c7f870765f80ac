package io.gokafka.launcher.local;

import io.gokafka.api.config.ConfigException;
import io.gokafka.broker.Broker;
import io.gokafka.broker.config.IdentityKeys;
import io.gokafka.broker.config.Installation;
import io.gokafka.broker.config.LoadedConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Prevents starting an empty broker by mistake, which happens when a new version is unpacked next to the old one and started without its
 * configuration.
 */
final class EmptyBrokerGuard {
    private static final int MAX_NAMES = 9;

    private EmptyBrokerGuard() {}

    /**
     * Refuses to start a broker that has no data and no explicit ID, if other brokers have data there or the older installation is
     * configured.
     *
     * @param source where its configuration came from, for the message
     * @param data its data directory
     */
    static void check(LoadedConfig config, String source, Path data) {
        if (isSelected(config) || Broker.isMember(data)) {
            return;
        }
        String id = config.settings().get(IdentityKeys.ID).value();
        List<String> others = beside(data);
        Optional<Path> older = Installation.current().configuredNeighbour();
        if (others.isEmpty() && older.isEmpty()) {
            return;
        }
        String found = others.isEmpty()
                ? "a neighboring installation is configured in " + older.get()
                : data.getParent() + " contains data for " + String.join(", ", others);
        String remedy = others.isEmpty() ? "" : ", or select the broker with --id " + others.getFirst();
        throw new ConfigException(
                found + ", but this configuration (" + source + ") does not specify a broker, so a new one, '" + id
                        + "', would start empty. To keep using the existing data, pass its configuration with --config "
                        + older.map(Path::toString).orElse("FILE") + " or GOKAFKA_CONFIG" + remedy
                        + "; to start a new broker, pass --id "
                        + id);
    }

    /** Advice for a broker without an explicit ID whose data is next to other brokers' data, as after {@code gokafka cluster}. */
    static Optional<String> adviceOnNeighbors(LoadedConfig config, Path data) {
        if (isSelected(config) || !Broker.isMember(data)) {
            return Optional.empty();
        }
        List<String> all = beside(data);
        return all.size() < 2
                ? Optional.empty()
                : Optional.of(
                        data.getParent() + " contains data for " + String.join(", ", all)
                                + ", but this command starts only " + data.getFileName()
                                + ". A broker waits until a majority of its cluster is running. To start all brokers, press Ctrl-C"
                                + " and run 'gokafka cluster'; for a new single broker, choose another directory with --data-dir");
    }

    private static boolean isSelected(LoadedConfig config) {
        return config.origin(IdentityKeys.ID).isPresent()
                || config.origin(IdentityKeys.DATA_DIR).isPresent()
                || config.origin(IdentityKeys.JOIN_ADDR).isPresent();
    }

    private static List<String> beside(Path data) {
        Path folder = data.getParent();
        if (folder == null || !Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.filter(Broker::isMember)
                    .map(path -> String.valueOf(path.getFileName()))
                    .sorted()
                    .limit(MAX_NAMES)
                    .toList();
        } catch (IOException e) {
            return List.of(); // the broker reports that problem itself
        }
    }
}
