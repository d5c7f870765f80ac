package io.gokafka.broker.feature.group;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.request.DescribeGroup;
import io.gokafka.api.request.FindCoordinator;
import io.gokafka.api.request.GroupHeartbeat;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.Response;
import io.gokafka.broker.coordinator.CoordinatorRuntime;
import io.gokafka.broker.fake.BrokerWorld;
import io.gokafka.tck.consensus.Await;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** When a broker's coordinators miss members: some of what was decided lasts, however short the trouble was. */
final class GroupTicksTest {
    private static final String GROUP = "readers";

    private final BrokerWorld world = GroupBroker.create();
    private final AtomicBoolean isServing = new AtomicBoolean(true);
    private final CoordinatorRuntime<GroupCoordinator> groups = GroupBroker.coordinators(world, isServing::get);

    @BeforeEach
    void aGroupHasAMember() {
        world.createTopic("t", 1);
        answer(new FindCoordinator(GROUP));
        answer(new GroupHeartbeat(
                GROUP,
                "a",
                GroupHeartbeat.JOIN,
                Duration.ofMinutes(1),
                Optional.of(List.of("t")),
                Optional.of(List.of())));
    }

    @AfterEach
    void close() {
        world.close();
    }

    /** As soon as there is one: the group's coordinator may have yet to begin. */
    private <R extends Response> R answer(Request<R> request) {
        return Await.value(
                "an answer to " + request,
                () -> world.send(request)
                        .handle((answer, fault) -> Optional.ofNullable(answer))
                        .join());
    }

    private int membersAfterSilence() {
        for (int i = 0; i < 3; i++) { // the first begins the sessions
            Await.result(groups.tick());
            world.passForGroups(Duration.ofSeconds(11));
        }
        return answer(new DescribeGroup(GROUP)).members().size();
    }

    @Test
    void nobodyIsMissedWhoCannotBeHeard() {
        isServing.set(false);
        assertEquals(1, membersAfterSilence());
        isServing.set(true);
        assertEquals(0, membersAfterSilence());
    }

    @Test
    void nothingIsDecidedByMetadataFromBeforeTheBrokersStart() {
        world.metadata.heardOf(world.metadata.latest().index() + 1);
        assertEquals(1, membersAfterSilence());
    }
}
