package io.gokafka.broker.lifecycle;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.config.ConfigException;
import io.gokafka.api.config.Settings;
import io.gokafka.api.request.DescribeBroker;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.transport.ClientTransport;
import io.gokafka.broker.config.ConfigLoader;
import io.gokafka.broker.plugin.Plugins;
import io.gokafka.tck.consensus.Await;
import io.gokafka.tck.consensus.FreePorts;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/** Whole brokers without features, in this process. Each has a folder of its name. */
final class KernelBrokers implements AutoCloseable {
    private final Path folder;
    private final Plugins plugins;
    private final List<RunningBroker> brokers = new CopyOnWriteArrayList<>();

    KernelBrokers(Path folder, Plugins plugins) {
        this.folder = folder;
        this.plugins = plugins;
    }

    static String joining(RunningBroker member) {
        return "join-addr=" + member.info().endpoint("grpc").orElseThrow();
    }

    DescribeBroker.Result describe(RunningBroker broker) {
        try (ClientTransport connections = plugins.clientTransport("grpc").open(Settings.defaults())) {
            return Await.result(connections
                    .broker(broker.info().endpoint("grpc").orElseThrow())
                    .submit(new DescribeBroker(), RequestContext.LOCAL));
        }
    }

    void assertRefused(String words, String id, String... settings) {
        ConfigException refusal = assertThrows(ConfigException.class, () -> ready(id, settings));
        assertTrue(String.valueOf(refusal.getMessage()).contains(words), refusal::toString);
    }

    RunningBroker ready(String id, String... further) {
        Map<String, String> settings = new HashMap<>(Map.of(
                "id", id,
                "data-dir", folder.resolve(id).toString(),
                "raft-addr", "127.0.0.1:" + FreePorts.next(),
                "grpc-addr", "127.0.0.1:0",
                "http-addr", "127.0.0.1:0",
                "transports", "grpc",
                "founding-wait", "0ms",
                "shutdown-timeout", "0ms"));
        Stream.of(further).map(each -> each.split("=", 2)).forEach(pair -> settings.put(pair[0], pair[1]));
        RunningBroker broker = BrokerStartup.start(
                ConfigLoader.load(Optional.empty(), Map.of(), settings), plugins, List.of(), "test");
        brokers.add(broker);
        Await.result(broker.ready());
        return broker;
    }

    @Override
    public void close() {
        brokers.forEach(RunningBroker::close);
    }
}
