package io.gokafka.broker.metadata.decision;

import static io.gokafka.broker.metadata.Records.broker;
import static io.gokafka.broker.metadata.Records.id;
import static io.gokafka.broker.metadata.Records.state;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gokafka.api.BrokerId;
import io.gokafka.api.consensus.Throttles;
import io.gokafka.api.consensus.Throttles.Rates;
import io.gokafka.api.request.AlterThrottle;
import io.gokafka.api.request.DescribeThrottles.Throttle;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.metadata.ClusterRecord;
import io.gokafka.broker.metadata.ClusterState;
import io.gokafka.broker.metadata.Records;
import io.gokafka.broker.state.FeatureLevel;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

final class ThrottleDecisionsTest {
    private static final long CONFIGURED = 500;
    private static final Optional<BrokerId> CLUSTER = Optional.empty();
    private static final Optional<BrokerId> A = Optional.of(id("a"));
    private static final OptionalLong KEEP = OptionalLong.empty();
    private static final OptionalLong REMOVE = OptionalLong.of(AlterThrottle.REMOVE);

    private ClusterState state =
            state(broker("a", 1), broker("b", 2), new ClusterRecord.LevelRaised(FeatureLevel.BASE));

    private void alter(Optional<BrokerId> broker, OptionalLong send, OptionalLong receive) {
        Records.replay(state, ThrottleDecisions.alter(state, new AlterThrottle(broker, send, receive, false)));
    }

    private ErrorCode refusal(Optional<BrokerId> broker, long rate) {
        return assertThrows(RequestException.class, () -> alter(broker, OptionalLong.of(rate), KEEP))
                .code();
    }

    private Throttles inForce() {
        return ThrottleDecisions.inForce(ThrottleDecisions.describe(state.view(), CONFIGURED));
    }

    @Test
    void aBrokersRateComesBeforeTheClustersAndThatBeforeTheConfiguredOne() {
        alter(CLUSTER, OptionalLong.of(200), KEEP);
        alter(A, OptionalLong.of(100), KEEP);
        alter(A, KEEP, OptionalLong.of(0));
        assertEquals(new Throttles(new Rates(200, CONFIGURED), Map.of(id("a"), new Rates(100, 1))), inForce());

        alter(A, REMOVE, KEEP);
        assertEquals(new Rates(200, 1), inForce().of(id("a")));
        alter(A, REMOVE, REMOVE);
        alter(CLUSTER, REMOVE, REMOVE);
        assertEquals(List.of(), state.view().throttles());
    }

    @Test
    void throttlesAreInTheSnapshot() {
        alter(CLUSTER, KEEP, OptionalLong.of(Long.MAX_VALUE));
        alter(A, OptionalLong.of(100), KEEP);
        ClusterState restored = new ClusterState();
        restored.restore(state.image());
        assertEquals(2, restored.view().throttles().size());
        assertEquals(state.view().throttles(), restored.view().throttles());
    }

    @Test
    void aRemovedBrokerLosesItsThrottle() {
        state = state(
                broker("a", 1),
                new ClusterRecord.ThrottleSet(new Throttle(A, OptionalLong.of(1), KEEP)),
                new ClusterRecord.BrokerRemoved(id("a")));
        assertEquals(List.of(), state.view().throttles());
    }

    @Test
    void anUnknownBrokerAndANegativeRateAreRefused() {
        assertEquals(ErrorCode.UNKNOWN_BROKER, refusal(Optional.of(id("x")), 100));
        assertEquals(ErrorCode.INVALID_CONFIG, refusal(A, -2));
    }
}
