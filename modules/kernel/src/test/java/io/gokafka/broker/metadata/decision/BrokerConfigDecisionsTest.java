package io.gokafka.broker.metadata.decision;

import static io.gokafka.broker.metadata.Records.broker;
import static io.gokafka.broker.metadata.Records.id;
import static io.gokafka.broker.metadata.Records.ids;
import static io.gokafka.broker.metadata.Records.state;
import static io.gokafka.broker.metadata.Records.uuid;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.AlterBrokerConfig;
import io.gokafka.api.request.AlterTopicConfig;
import io.gokafka.api.request.AlterTopicConfig.Change;
import io.gokafka.api.request.AlterTopicConfig.Operation;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.metadata.ClusterRecord;
import io.gokafka.broker.metadata.ClusterState;
import io.gokafka.broker.metadata.Records;
import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.broker.topic.TopicConfig;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class BrokerConfigDecisionsTest {
    private static final Optional<BrokerId> CLUSTER = Optional.empty();
    private static final ClusterRecord TOPIC = new ClusterRecord.TopicCreated(
            "t", uuid(1), 1, Map.of("min.compaction.lag.ms", "50", "compression.type", "zstd"), List.of(ids("a")));

    private ClusterState state =
            state(broker("a", 1), broker("b", 2), TOPIC, new ClusterRecord.LevelRaised(FeatureLevel.BASE));

    @Test
    void aTopicsValueComesBeforeABrokersAndThatBeforeTheClustersAlsoAfterASnapshot() {
        alter(CLUSTER, "log.retention.ms", "1s");
        alter(CLUSTER, "compression.type", "lz4");
        alter(Optional.of(id("a")), "log.retention.ms", "7");

        byte[] snapshot = state.image();
        state = new ClusterState();
        state.restore(snapshot);

        assertEquals("7", configsOn("a").get("retention.ms"));
        assertEquals("1000", configsOn("b").get("retention.ms"));
        assertEquals("zstd", configsOn("b").get("compression.type"));
    }

    @Test
    void aDefaultAndATopicsSettingCannotContradictEachOther() {
        assertEquals(ErrorCode.INVALID_CONFIG, refusal("log.cleaner.max.compaction.lag.ms", "49"));

        alter(Optional.of(id("b")), "log.cleaner.max.compaction.lag.ms", "50");

        assertThrows(
                RequestException.class,
                () -> ConfigDecisions.alter(
                        state,
                        new AlterTopicConfig("t", set("min.compaction.lag.ms", "51"), false, false),
                        TopicConfig.Retention.DEFAULT,
                        0,
                        false));
    }

    @Test
    void wrongNamesAndLimitsAreRefused() {
        assertEquals(ErrorCode.INVALID_REQUEST, refusal("retention.ms", "1"));
        assertEquals(ErrorCode.INVALID_CONFIG, refusal("max.connections.per.ip", "0"));
        for (String overrides : List.of("5", "localhost:5", "10.0.0.1:-1", "10.0.0.1:1,")) {
            assertEquals(ErrorCode.INVALID_CONFIG, refusal("max.connections.per.ip.overrides", overrides), overrides);
        }
    }

    private static List<Change> set(String name, String value) {
        return List.of(new Change(name, Operation.SET, Optional.of(value)));
    }

    private void alter(Optional<BrokerId> broker, String name, String value) {
        Records.replay(
                state,
                BrokerConfigDecisions.alter(state, new AlterBrokerConfig(broker, set(name, value), false, false)));
    }

    private ErrorCode refusal(String name, String value) {
        return assertThrows(RequestException.class, () -> alter(CLUSTER, name, value))
                .code();
    }

    private Map<String, String> configsOn(String broker) {
        return state.view().configsOf(state.view().topic("t").orElseThrow(), id(broker));
    }
}
