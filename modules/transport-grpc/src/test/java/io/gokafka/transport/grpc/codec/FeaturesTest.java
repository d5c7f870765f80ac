package io.gokafka.transport.grpc.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.BrokerId;
import io.gokafka.api.BrokerInfo;
import io.gokafka.api.request.DescribeBroker;
import io.gokafka.api.request.Feature;
import io.gokafka.common.request.JoinCluster;
import io.gokafka.transport.grpc.proto.ClusterGrpc;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** What brokers tell each other of the features that they know; those of old versions leave it out. */
final class FeaturesTest {
    private static final BrokerId ID = new BrokerId("node1");

    @Test
    void featuresOfABrokerArriveAsTheyAre() {
        DescribeBroker.Result told = new DescribeBroker.Result(
                new BrokerInfo(ID, 1, Map.of(), true),
                "1",
                List.of(),
                Duration.ZERO,
                0,
                0,
                0,
                List.of(new Feature(Feature.LEVEL, 0, 3, 2), new Feature("group.version", 1, 1, 1)),
                List.of());
        var mapping = new DerivedMapping<>(DescribeBroker.class, ClusterGrpc.getDescribeBrokerMethod());
        var message = mapping.writeResponse(told);
        assertEquals(told, mapping.readResponse(message));
        var old = message.toBuilder().clearFeatures().build();
        assertEquals(Optional.empty(), mapping.readResponse(old).feature(Feature.LEVEL));
    }

    @Test
    void aBrokerThatJoinsSaysWhatItKnows() {
        JoinCluster request =
                new JoinCluster(ID, new UUID(1, 2), Map.of(), Optional.empty(), 3, Optional.empty(), Optional.empty());
        var mapping = new DerivedMapping<>(JoinCluster.class, ClusterGrpc.getJoinClusterMethod());
        var message = mapping.write(request);
        assertEquals(request, mapping.read(message));
        var old = message.toBuilder().clearFeatureLevel().build();
        assertEquals(0, mapping.read(old).featureLevel());
    }
}
