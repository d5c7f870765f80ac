package io.gokafka.cli.command.storage;

import com.beust.jcommander.Parameter;
import io.gokafka.api.LogId;
import io.gokafka.api.config.Settings;
import io.gokafka.api.storage.StorageContext;
import io.gokafka.api.storage.StorageInspection;
import io.gokafka.api.storage.StorageProvider;
import io.gokafka.broker.config.ConfigLoader;
import io.gokafka.broker.config.Installation;
import io.gokafka.broker.config.LoadedConfig;
import io.gokafka.broker.offline.LogName;
import io.gokafka.broker.offline.StoppedBroker;
import io.gokafka.broker.plugin.Plugins;
import io.gokafka.cli.command.server.ServerOptions;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.NameValue;
import io.gokafka.cli.error.CliException;
import io.gokafka.common.text.Suggestions;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** The options that locate storage plugins and their settings, and helpers to open a stopped broker's data with them. */
final class StorageOptions {
    @Parameter(
            names = "--config",
            order = 80,
            placeholder = "FILE",
            description = "Broker configuration file, used for plugin-dirs and storage settings")
    private @Nullable Path config;

    @Parameter(
            names = "--set",
            order = 81,
            placeholder = "KEY=VALUE",
            description = "Override a setting from the file; may be repeated")
    private List<String> settings = new ArrayList<>();

    private @Nullable Plugins plugins;

    private LoadedConfig load(Invocation invocation) {
        return ConfigLoader.load(
                Optional.ofNullable(config),
                ServerOptions.brokerEnvironment(invocation.terminal()),
                NameValue.parse("--set", settings));
    }

    /** A storage plugin by its name. */
    StorageProvider provider(Invocation invocation, String name) {
        return plugins(invocation).storageForTools(name);
    }

    private Plugins plugins(Invocation invocation) {
        if (plugins == null) {
            plugins = Plugins.discover(
                    Installation.current().pluginFolders(load(invocation).settings()));
            var _ = plugins.features(); // registers the record types that features store in the metadata
        }
        return plugins;
    }

    /** Rejects a broker whose consensus plugin cannot continue without a majority. */
    void checkRecoverable(Invocation invocation, StoppedBroker broker) {
        broker.consensus()
                .filter(name -> !plugins(invocation).consensusForTools(name).supportsLeadAlone())
                .ifPresent(name -> {
                    throw CliException.failed("consensus=" + name + " cannot recover a cluster without a majority:"
                            + " start the missing brokers with their data, or create a new cluster");
                });
    }

    /** Rejects data that the storage plugin can inspect, but not open. */
    void checkConverted(Invocation invocation, StoppedBroker broker) {
        if (provider(invocation, broker.storage()).needsConversion(context(invocation, broker))) {
            throw CliException.failed(
                    "the data has an outdated format, and nothing was changed: run 'gokafka storage convert --to "
                            + broker.storage() + " " + broker.path() + "' first");
        }
    }

    /** The context of the broker's current storage. */
    StorageContext context(Invocation invocation, StoppedBroker broker) {
        Settings all = settings(invocation, provider(invocation, broker.storage()));
        return new StorageContext(broker.storageFolder(), all, Clock.systemUTC());
    }

    /** The broker's settings, including those of the given plugins. */
    Settings settings(Invocation invocation, StorageProvider... plugins) {
        return load(invocation)
                .settings(List.of(plugins).stream()
                        .flatMap(plugin -> plugin.settings().stream())
                        .toList());
    }

    /** The DIR argument. */
    static Path directory(Invocation invocation) {
        String directory = invocation.plain().last("DIR");
        try {
            return Path.of(directory);
        } catch (InvalidPathException e) {
            throw CliException.usage("'" + directory + "' is not a valid path: " + e.getReason());
        }
    }

    /** Opens a broker's storage read-only. */
    StorageInspection inspect(Invocation invocation, StoppedBroker broker) {
        return inspect(invocation, broker, StorageProvider::inspect);
    }

    StorageInspection inspect(
            Invocation invocation,
            StoppedBroker broker,
            BiFunction<StorageProvider, StorageContext, Optional<StorageInspection>> how) {
        StorageProvider provider = provider(invocation, broker.storage());
        return how.apply(provider, context(invocation, broker))
                .orElseThrow(() -> CliException.failed("storage plugin '" + provider.name()
                        + "' does not support read-only access, which this command requires"));
    }

    /**
     * Resolves the value of {@code --log}.
     *
     * @param name a log ID, or {@code TOPIC-PARTITION}
     * @throws CliException unless exactly one log matches
     */
    static LogId log(String name, Collection<LogId> logs) {
        List<LogId> named = logs.stream()
                .filter(id ->
                        id.value().equals(name) || LogName.of(id).shortName().equals(name))
                .sorted()
                .toList();
        if (named.size() == 1) {
            return named.getFirst();
        }
        if (named.size() > 1) {
            throw CliException.usage("--log: there are " + named.size()
                    + " logs with that name because the topic was deleted and re-created; specify one by ID: "
                    + String.join(", ", texts(named)));
        }
        List<String> names = logs.stream()
                .map(id -> LogName.of(id).shortName())
                .sorted()
                .distinct()
                .toList();
        String there = names.isEmpty() ? "there are no logs" : "available logs: " + listed(names);
        throw CliException.usage(
                "--log: log '" + name + "' does not exist" + Suggestions.didYouMean(name, names) + "; " + there);
    }

    private static List<String> texts(List<LogId> ids) {
        return ids.stream().map(LogId::value).toList();
    }

    private static String listed(List<String> names) {
        int most = 20;
        return String.join(", ", names.subList(0, Math.min(most, names.size())))
                + (names.size() > most ? " and " + (names.size() - most) + " more; see 'gokafka storage inspect'" : "");
    }
}
