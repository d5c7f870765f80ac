package io.gokafka.launcher.embedded;

import io.gokafka.api.config.Settings;
import io.gokafka.broker.config.Installation;
import io.gokafka.broker.plugin.Plugins;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The plugins shared by all test brokers in a JVM. They are loaded once per value of {@code plugin-dirs}, because loading takes most of the
 * startup time and libraries keep their class loaders alive.
 *
 * <p>Thread-safe.
 */
final class SharedPlugins {
    private final Installation installation;
    private final Map<List<Path>, Plugins> byDirectories = new ConcurrentHashMap<>();

    private final CompletableFuture<Void> warmedUp;

    SharedPlugins(Path home) {
        installation = new Installation(Optional.of(home));
        warmedUp = WarmUp.start(of(Settings.defaults()));
    }

    /** Call this before starting the Kafka transport or consensus. */
    void awaitWarmUp() {
        warmedUp.join();
    }

    Plugins of(Settings settings) {
        return byDirectories.computeIfAbsent(installation.pluginFolders(settings), Plugins::discover);
    }
}
