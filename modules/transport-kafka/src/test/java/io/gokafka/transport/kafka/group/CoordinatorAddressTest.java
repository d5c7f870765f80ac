package io.gokafka.transport.kafka.group;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.BrokerId;
import io.gokafka.api.BrokerInfo;
import io.gokafka.api.HostPort;
import io.gokafka.api.request.FindCoordinator;
import io.gokafka.api.request.RequestContext;
import io.gokafka.transport.kafka.api.Call;
import io.gokafka.transport.kafka.api.World;
import java.util.Map;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class CoordinatorAddressTest {
    private static final BrokerInfo COORDINATOR = new BrokerInfo(
            new BrokerId("one"),
            1,
            Map.of("kafka", new HostPort("inside", 1), "kafka.outside", new HostPort("outside", 2)),
            true);

    private static FindCoordinatorResponseData askAt(String endpoint) {
        return new FindCoordinatorApi(
                        World.cluster().with(FindCoordinator.class, _ -> new FindCoordinator.Result(COORDINATOR)))
                .answer(
                        new FindCoordinatorRequestData().setKey("billing"),
                        new Call((short) 3, RequestContext.LOCAL, endpoint, () -> {}))
                .join();
    }

    @Test
    void coordinatorIsNamedAtTheClientsListener() {
        assertEquals("inside", askAt("kafka").host());
        assertEquals("outside", askAt("kafka.outside").host());
    }

    @Test
    void coordinatorWithoutThatListenerIsNotAvailable() {
        assertEquals(Errors.COORDINATOR_NOT_AVAILABLE.code(), askAt("kafka.vpn").errorCode());
    }
}
