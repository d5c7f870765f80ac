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
 * The plugins of all test brokers of a JVM. Plugins are loaded once for each value of {@code plugin-dirs}: loading is most of a start's time,
 * and libraries keep their class loaders alive.
 *
 * <p>Threading: safe for use by several threads.
 */
final class SharedPlugins {
    private final Installation installation;
    private final Map<List<Path>, Plugins> byFolders = new ConcurrentHashMap<>();

    private final CompletableFuture<Void> warmedUp;

    SharedPlugins(Path home) {
        installation = new Installation(Optional.of(home));
        warmedUp = WarmUp.start(of(Settings.defaults()));
    }

    /** To be called before the Kafka transport or the consensus is started. */
    void awaitWarmUp() {
        warmedUp.join();
    }

    Plugins of(Settings settings) {
        return byFolders.computeIfAbsent(installation.pluginFolders(settings), Plugins::discover);
    }
}
