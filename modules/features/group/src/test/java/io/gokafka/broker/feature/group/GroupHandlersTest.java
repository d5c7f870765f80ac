package io.gokafka.broker.feature.group;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.BrokerId;
import io.gokafka.api.TopicNames;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.CommitOffsets;
import io.gokafka.api.request.CommittedOffset;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.FindCoordinator;
import io.gokafka.api.request.GroupHeartbeat;
import io.gokafka.api.request.ListGroups;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.coordinator.CoordinatorPartitioner;
import io.gokafka.broker.fake.BrokerWorld;
import io.gokafka.broker.fake.FakeGroup;
import io.gokafka.tck.consensus.Await;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class GroupHandlersTest {
    private static final String GROUP = "readers";

    private static final BrokerId OTHER = new BrokerId("other");

    private final BrokerWorld world = GroupBroker.create();

    @BeforeEach
    void aGroupHasOffsets() {
        world.createTopic("t", 1);
        CommitOffsets commit =
                new CommitOffsets(GROUP, Optional.empty(), Map.of(new TopicPartition("t", 0), CommittedOffset.of(0)));
        Await.until(
                "the group has a coordinator",
                () -> failure(new FindCoordinator(GROUP)).isEmpty());
        Await.until("it is ready", () -> failure(commit).isEmpty());
        // A list also needs the coordinator of the other partition.
        Await.until("all are ready", () -> failure(new ListGroups()).isEmpty());
    }

    @AfterEach
    void close() {
        world.close();
    }

    private Optional<ErrorCode> failure(Request<?> request) {
        return world.send(request)
                .handle((answer, fault) -> Optional.ofNullable(fault).map(f -> ((RequestException) f).code()))
                .join();
    }

    private FakeGroup partition() {
        int partitions = world.metadata
                .image()
                .topic(TopicNames.CONSUMER_OFFSETS)
                .orElseThrow()
                .partitionCount();
        return world.group(TopicNames.CONSUMER_OFFSETS, CoordinatorPartitioner.partitionFor(GROUP, partitions));
    }

    private List<String> listed() {
        return Await.result(world.sendAsBroker(new ListGroups())).groups().stream()
                .map(ListGroups.Group::name)
                .toList();
    }

    @Test
    void groupsAreListedByWhoeverLeadsTheirPartition() {
        assertEquals(List.of(GROUP), listed());
        world.join(OTHER);
        partition().follow(Optional.of(OTHER));
        assertEquals(List.of(), listed());
    }

    @Test
    void whoListsGroupsWhileAnotherCoordinatorTakesOverIsToAskAgain() {
        partition().follow(Optional.empty());
        partition().holdCommits();
        partition().lead();
        assertEquals(ErrorCode.NO_LEADER, Await.value("it is refused", () -> failure(new ListGroups())));
        partition().commit();
        Await.until(
                "the new leader has read its groups",
                () -> failure(new ListGroups()).isEmpty());
        assertEquals(List.of(GROUP), listed());
    }

    @Test
    void noListLacksTheGroupsOfAPartitionWithoutALeader() {
        partition().follow(Optional.empty());

        assertEquals(Optional.of(ErrorCode.NO_LEADER), failure(new ListGroups()));
    }

    @Test
    void aCoordinatorThatWasReplacedListsNothing() {
        partition().becomeStale();

        assertEquals(Optional.of(ErrorCode.NO_LEADER), failure(new ListGroups()));
    }

    /** A member would give up its partitions after a refusal. A heartbeat that tells nothing new costs no confirmation. */
    @Test
    void aCoordinatorThatWasReplacedAnswersOnlyHeartbeatsThatTellNothingNew() {
        GroupHeartbeat.Result joined = Await.result(world.send(heartbeat("a", GroupHeartbeat.JOIN, List.of())));
        List<TopicPartition> assigned = joined.assignment().orElseThrow();
        int epoch = joined.memberEpoch();
        partition().becomeStale();

        assertEquals(Optional.empty(), failure(heartbeat("a", epoch, assigned)));
        assertEquals(
                Optional.of(ErrorCode.NOT_COORDINATOR), failure(heartbeat("a", epoch, List.of())), "no assignment");
        assertEquals(
                Optional.of(ErrorCode.NOT_COORDINATOR), failure(heartbeat("a", epoch + 1, assigned)), "not fenced");
        assertEquals(Optional.of(ErrorCode.NOT_COORDINATOR), failure(heartbeat("b", epoch, List.of())), "not unknown");
    }

    private static GroupHeartbeat heartbeat(String member, int epoch, List<TopicPartition> owned) {
        return new GroupHeartbeat(
                GROUP, member, epoch, Duration.ofMinutes(1), Optional.of(List.of("t")), Optional.of(owned));
    }
}
