package io.gokafka.broker.metadata.decision;

import static io.gokafka.broker.metadata.Records.broker;
import static io.gokafka.broker.metadata.Records.state;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.request.AlterGroupConfig;
import io.gokafka.api.request.AlterTopicConfig.Change;
import io.gokafka.api.request.AlterTopicConfig.Operation;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.config.ConsumerTimes;
import io.gokafka.broker.feature.contract.ShareSettings;
import io.gokafka.broker.feature.group.config.GroupConfigRules;
import io.gokafka.broker.limit.FairShare;
import io.gokafka.broker.metadata.ClusterRecord.LevelRaised;
import io.gokafka.broker.metadata.ClusterState;
import io.gokafka.broker.metadata.Records;
import io.gokafka.broker.state.Decision;
import io.gokafka.broker.state.FeatureLevel;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class GroupConfigDecisionsTest {
    private static final String SESSION = "consumer.session.timeout.ms";
    private static final String HEARTBEAT = "consumer.heartbeat.interval.ms";

    private final ClusterState state = state(broker("a", 1), new LevelRaised(FeatureLevel.NEWEST));

    private static Change set(String name, String value) {
        return new Change(name, Operation.SET, Optional.of(value));
    }

    private static Change delete(String name) {
        return new Change(name, Operation.DELETE, Optional.empty());
    }

    private static Decision<?> decide(ClusterState state, String group, Change... changes) {
        return GroupConfigDecisions.alter(
                state,
                new AlterGroupConfig(group, List.of(changes), false, false),
                new GroupConfigRules(ConsumerTimes.defaults(), ShareSettings.defaults(), false),
                FairShare.NONE);
    }

    private Map<String, Map<String, String>> after(String group, Change... changes) {
        Records.replay(state, decide(state, group, changes));
        return state.view().groupConfigs();
    }

    private String refusal(ErrorCode code, String group, Change... changes) {
        RequestException refused = assertThrows(RequestException.class, () -> decide(state, group, changes));
        assertEquals(code, refused.code());
        return String.valueOf(refused.getMessage());
    }

    @Test
    void settingsAreKeptUntilTheyAreTakenBack() {
        assertEquals(Map.of("g", Map.of(SESSION, "60000")), after("g", set(SESSION, "60000")));
        assertEquals(Map.of("g", Map.of(SESSION, "60000", HEARTBEAT, "15000")), after("g", set(HEARTBEAT, "15000")));
        assertEquals(Map.of(), after("g", delete(SESSION), delete(HEARTBEAT), delete("no.such")));
    }

    @Test
    void aSnapshotHasThem() {
        var expected = after("größe \n", set(SESSION, "50000"));
        ClusterState other = new ClusterState();
        other.restore(state.image());
        assertEquals(expected, other.view().groupConfigs());
        other.restore(state(broker("a", 1)).image());
        assertEquals(Map.of(), other.view().groupConfigs());
    }

    @Test
    void whatIsNotAllowedIsRefusedWithWhatIs() {
        assertTrue(refusal(ErrorCode.INVALID_CONFIG, "g", set(SESSION, "44999")).contains("45000 to 60000"));
        assertTrue(
                refusal(ErrorCode.INVALID_CONFIG, "g", set(HEARTBEAT, "soon")).contains("5000 to 15000"));
        assertTrue(refusal(ErrorCode.INVALID_CONFIG, "g", set("streams.session.timeout.ms", "45000"))
                .contains("the Kafka Streams group protocol is not implemented"));
        assertTrue(refusal(ErrorCode.INVALID_CONFIG, "g", set("streams.num.standby.replicas", "1"))
                .contains("Kafka Streams"));
        assertTrue(refusal(ErrorCode.INVALID_CONFIG, "g", new Change(SESSION, Operation.APPEND, Optional.of("1")))
                .contains("not a list"));
        assertTrue(refusal(ErrorCode.INVALID_REQUEST, "", set(SESSION, "50000")).contains("a group name is required"));
    }
}
