package io.gokafka.broker.request;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.AlterThrottle;
import io.gokafka.api.request.ElectLeader;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.fake.BrokerWorld;
import io.gokafka.common.request.JoinCluster;
import io.gokafka.tck.consensus.Await;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A broker whose consensus neither leads alone nor throttles. */
class ConsensusLimitsTest {
    private final BrokerWorld world = new BrokerWorld(new ConsensusLimits("jgroups-raft", false, false));

    @AfterEach
    void close() {
        world.close();
    }

    @Test
    void uncleanElectionIsRefusedByName() {
        world.createTopic("t", 1);

        assertRefused(new ElectLeader("t", 0, true), ErrorCode.UNSUPPORTED, "consensus=jgroups-raft cannot recover");
    }

    /** Kafka's tool for reassignments removes throttles after every move. */
    @Test
    void throttleIsRefusedByNameAndItsRemovalIsNot() {
        assertRefused(throttle(1_000), ErrorCode.UNSUPPORTED, "consensus=jgroups-raft cannot throttle");

        assertEquals(new AlterThrottle.Result(), Await.result(world.send(throttle(AlterThrottle.REMOVE))));
    }

    @Test
    void brokerOfAnEarlierVersionIsNotTakenIn() {
        assertRefused(
                new JoinCluster(
                        new BrokerId("old"),
                        UUID.randomUUID(),
                        Map.of(),
                        Optional.empty(),
                        0,
                        Optional.empty(),
                        Optional.empty()),
                ErrorCode.CLUSTER_MISMATCH,
                "broker 'old' uses consensus=jgroups (builtin), but the cluster uses consensus=jgroups-raft");
    }

    private static AlterThrottle throttle(long rate) {
        return new AlterThrottle(Optional.empty(), OptionalLong.of(rate), OptionalLong.empty(), false);
    }

    private void assertRefused(Request<?> request, ErrorCode code, String reason) {
        RequestException refused = assertInstanceOf(RequestException.class, Await.failure(world.send(request)));
        assertEquals(code, refused.code());
        assertTrue(String.valueOf(refused.getMessage()).contains(reason), refused.getMessage());
    }
}
