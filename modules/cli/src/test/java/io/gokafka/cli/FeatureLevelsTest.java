package io.gokafka.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.BrokerId;
import io.gokafka.api.BrokerInfo;
import io.gokafka.api.HostPort;
import io.gokafka.api.request.DescribeBroker;
import io.gokafka.api.request.Feature;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The cluster's feature level, and which broker holds it back. */
class FeatureLevelsTest {
    private final FakeCluster cluster =
            new FakeCluster().withDeadBroker(new BrokerId("node2")).answering(DescribeBroker.class, _ -> upgraded());

    private static DescribeBroker.Result upgraded() {
        BrokerInfo node1 =
                new BrokerInfo(new BrokerId("node1"), 1, Map.of("grpc", new HostPort("127.0.0.1", 9092)), true);
        List<Feature> features = List.of(new Feature(Feature.LEVEL, 0, 3, 2), new Feature("group.version", 1, 1, 1));
        return new DescribeBroker.Result(node1, "2", List.of(), Duration.ZERO, 0, 0, 0, features, List.of());
    }

    private String run(String... arguments) {
        Shell.Result result = new Shell(cluster).run(arguments);
        assertEquals(0, result.code(), result.err());
        return result.out();
    }

    @Test
    void brokersAreListedWithWhatTheyKnow() {
        assertEquals("""
                ID     NODE ID  ALIVE  LEAVING  METADATA  LEADERS  REPLICAS  FEATURE LEVEL  MAX LEVEL  ADDRESSES
                node1        1  yes    no       leader          0         0              2          3  grpc=127.0.0.1:9092
                node2        2  no     no       observer        0         0              2          -  grpc=127.0.0.1:1
                """, run("brokers", "list"));
        String json = run("brokers", "list", "--output", "json");
        assertTrue(json.startsWith("{\"clusterId\":\"cluster-1\",\"featureLevel\":2,"), json);
        assertTrue(json.contains("\"replicas\":0,\"knownFeatureLevel\":3}"), json);
        assertTrue(json.endsWith("\"replicas\":0}]}\n"), json);
    }

    @Test
    void aBrokerIsDescribedWithItsFeatures() {
        String text = run("brokers", "describe", "node1");
        assertTrue(text.contains("gokafka.level 2 (supports 0-3), group.version 1 (supports 1-1)"), text);
        assertTrue(run("brokers", "describe", "node1", "--output", "json")
                .contains("\"features\":[{\"name\":\"gokafka.level\",\"oldest\":0,\"newest\":3,\"used\":2},"));
    }
}
