package io.gokafka.launcher.embedded;

import io.gokafka.api.BrokerId;
import io.gokafka.api.access.Security;
import io.gokafka.api.config.Settings;
import io.gokafka.api.consensus.ConsensusContext;
import io.gokafka.api.consensus.Durability;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Requests;
import io.gokafka.api.request.Response;
import io.gokafka.api.transport.TopicDirectory;
import io.gokafka.api.transport.TransportContext;
import io.gokafka.broker.config.PluginKeys;
import io.gokafka.broker.plugin.Plugins;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Speeds up the first broker start in a JVM, which is almost all class loading. While the broker starts its HTTP server, other threads
 * start and close the Kafka transport and consensus once.
 */
final class WarmUp {
    private static final System.Logger LOG = System.getLogger(WarmUp.class.getName());

    private WarmUp() {}

    private interface Exercise {
        void run() throws IOException;
    }

    /**
     * The broker must wait for the result before starting these plugins, because two threads that initialize a library's classes can
     * deadlock.
     */
    static CompletableFuture<Void> start(Plugins plugins) {
        return CompletableFuture.allOf(beside(() -> kafka(plugins)), beside(() -> consensus(plugins)));
    }

    private static CompletableFuture<Void> beside(Exercise exercise) {
        return CompletableFuture.runAsync(
                () -> LogCapture.as(new ClusterLog(), 0, () -> attempt(exercise)),
                task -> Thread.ofPlatform()
                        .daemon()
                        .name("gokafka-test-warm-up")
                        .start(task));
    }

    /** If a plugin is broken, the broker reports it when it starts. */
    private static boolean attempt(Exercise exercise) {
        try {
            exercise.run();
            return true;
        } catch (IOException | RuntimeException | LinkageError e) {
            LOG.log(System.Logger.Level.DEBUG, "Warm-up failed", e);
            return false;
        }
    }

    private static void kafka(Plugins plugins) {
        Requests nobody = new Requests() {
            @Override
            public <R extends Response> CompletableFuture<R> submit(Request<R> request, RequestContext context) {
                return CompletableFuture.failedFuture(
                        new RequestException(ErrorCode.UNAVAILABLE, "this is not a broker"));
            }
        };
        Settings settings = new Settings(Map.of("kafka-addr", ReservedPort.HOST + ":0", "kafka-drain-timeout", "0ms"));
        plugins.transport("kafka")
                .start(new TransportContext(
                        nobody, settings, 1 << 20, TopicDirectory.EMPTY, Security.OFF, InstantSource.system()))
                .close();
    }

    private static void consensus(Plugins plugins) throws IOException {
        try (ReservedPort port = new ReservedPort()) {
            port.allowListener();
            BrokerId self = new BrokerId("warm-up");
            plugins.consensus(PluginKeys.DEFAULT_CONSENSUS)
                    .start(new ConsensusContext(
                            "warm-up",
                            self,
                            port.address(),
                            Map.of(self, port.address()),
                            Durability.OS,
                            Settings.defaults(),
                            Security.OFF,
                            Optional.empty()))
                    .close();
        }
    }
}
