package io.gokafka.launcher.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.BrokerId;
import io.gokafka.api.BrokerInfo;
import io.gokafka.api.HostPort;
import io.gokafka.broker.config.ConfigLoader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code gokafka server} tells a user who knows {@code gokafka cluster}. */
class StartAdviceTest {
    @TempDir
    private Path folder;

    @Test
    void serverInTheFolderOfAClusterNamesTheCommandThatStartsAllBrokers() throws IOException {
        member("node2");

        String advice = advice(Map.of(), member("node1")).orElseThrow();

        assertTrue(advice.contains("contains data for node1, node2, but this command starts only node1"), advice);
        assertTrue(advice.contains("'gokafka cluster'"), advice);
    }

    @Test
    void singleBrokerAndNamedBrokerGetNoAdvice() throws IOException {
        Path data = member("node1");
        assertEquals(Optional.empty(), advice(Map.of(), data));

        member("node2");
        assertEquals(Optional.empty(), advice(Map.of("id", "node1"), data));
    }

    @Test
    void brokerWithoutARegistryPortNamesTheSetting() {
        BrokerId id = new BrokerId("node1");
        BrokerInfo without = new BrokerInfo(id, 1, Map.of(), true);
        BrokerInfo with = new BrokerInfo(id, 1, Map.of(BrokerInfo.REGISTRY, new HostPort("127.0.0.1", 1)), true);

        assertTrue(BrokerProcess.adviceOnRegistry(without).orElseThrow().contains("--set registry-addr="));
        assertEquals(Optional.empty(), BrokerProcess.adviceOnRegistry(with));
    }

    private static Optional<String> advice(Map<String, String> flags, Path data) {
        return EmptyBrokerGuard.adviceOnNeighbors(ConfigLoader.load(Optional.empty(), Map.of(), flags), data);
    }

    private Path member(String id) throws IOException {
        Path data = Files.createDirectories(folder.resolve(id));
        Files.createFile(data.resolve("broker.properties"));
        return data;
    }
}
