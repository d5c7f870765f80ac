package io.gokafka.broker.feature.group;

import static io.gokafka.broker.feature.group.GroupWorld.GROUP;
import static io.gokafka.broker.feature.group.GroupWorld.failure;
import static io.gokafka.broker.feature.group.GroupWorld.partitionsUpTo;
import static io.gokafka.broker.feature.group.GroupWorld.result;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.config.Settings;
import io.gokafka.api.request.DeleteGroup;
import io.gokafka.api.request.DeleteOffsets;
import io.gokafka.api.request.DescribeGroup;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.GroupHeartbeat;
import io.gokafka.api.request.GroupState;
import io.gokafka.api.request.GroupType;
import io.gokafka.api.request.JoinGroup;
import io.gokafka.api.request.ListGroups;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.ShareGroupHeartbeat;
import io.gokafka.broker.feature.group.config.GroupSettings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class ShareMembershipTest {
    private static final RequestContext CALLER = new RequestContext("worker", "10.0.0.1:5");
    private static final TopicPartition FIRST = new TopicPartition("jobs", 0);

    private final GroupWorld world = new GroupWorld(GroupSettings.from(new Settings(Map.of(
            "group-share-session-timeout", "10s",
            "group-share-heartbeat-interval", "2s",
            "group-share-max-members", "3"))));

    @BeforeEach
    void createTopic() {
        world.metadata.create("jobs", 4);
    }

    private CompletableFuture<ShareGroupHeartbeat.Result> send(String member, int epoch, String... topics) {
        Optional<List<String>> subscribed = Optional.of(List.of(topics)).filter(names -> !names.isEmpty());
        return world.coordinator()
                .heartbeat(new ShareGroupHeartbeat(GROUP, member, epoch, subscribed, Optional.empty()), CALLER);
    }

    private ShareGroupHeartbeat.Result join(String member) {
        return result(send(member, ShareGroupHeartbeat.JOIN, "jobs"));
    }

    private List<String> members() {
        return world.describe().members().stream().map(DescribeGroup.Member::id).toList();
    }

    @Test
    void membersDivideThePartitionsAndLearnOnlyOfChanges() {
        var a = join("a");
        assertEquals(Optional.of(List.of(partitionsUpTo("jobs", 4))), a.assignment());
        assertEquals(Duration.ofSeconds(2), a.heartbeatInterval());
        assertEquals(Optional.empty(), result(send("a", a.memberEpoch())).assignment());

        var b = join("b");
        var later = result(send("a", a.memberEpoch()));
        assertEquals(b.memberEpoch(), later.memberEpoch());
        assertEquals(2, later.assignment().orElseThrow().size());
        assertEquals(
                Set.of(partitionsUpTo("jobs", 4)),
                world.describe().members().stream()
                        .flatMap(member -> member.assigned().stream())
                        .collect(Collectors.toSet()));
        assertEquals(
                List.of(new ListGroups.Group(GROUP, GroupState.STABLE, 2, GroupType.SHARE, "share")),
                result(world.coordinator().list()).groups());
        assertEquals(
                List.of(),
                result(UsageReader.read(List.of(world.coordinator().usage()), Long.MAX_VALUE))
                        .items());
    }

    @Test
    void aLostAnswerIsRepeatedAndOtherEpochsAreRefused() {
        int first = join("a").memberEpoch();
        join("b");
        var lost = result(send("a", first));
        assertEquals(lost, result(send("a", first)));
        join("c");
        assertTrue(result(send("a", first)).assignment().isPresent());
        failure(ErrorCode.FENCED_MEMBER_EPOCH, send("a", 99));
        failure(ErrorCode.UNKNOWN_MEMBER, send("stranger", first));
    }

    @Test
    void newPartitionsAndARecreatedTopicAreNewAssignments() {
        int epoch = join("a").memberEpoch();
        world.metadata.create("jobs", 5);
        var grown = result(send("a", epoch));
        assertEquals(Optional.of(List.of(partitionsUpTo("jobs", 5))), grown.assignment());

        world.metadata.delete("jobs");
        world.metadata.create("jobs", 5);
        var recreated = result(send("a", grown.memberEpoch()));
        assertNotEquals(grown.memberEpoch(), recreated.memberEpoch());
        assertEquals(grown.assignment(), recreated.assignment());
    }

    @Test
    void aNewCoordinatorKeepsTheAssignmentsAndRemovesOnlySilentMembers() {
        int a = join("a").memberEpoch();
        join("b");
        a = result(send("a", a)).memberEpoch();
        world.pass(Duration.ofSeconds(9));
        world.failOver();
        world.pass(Duration.ofSeconds(9));
        assertEquals(Optional.empty(), result(send("a", a)).assignment());
        assertEquals(List.of("a", "b"), members());

        world.pass(Duration.ofSeconds(3));
        assertEquals(List.of("a"), members());
        assertEquals(4, result(send("a", a)).assignment().orElseThrow().size());
        assertEquals(1, world.timeouts.count());
    }

    @Test
    void aGroupOverridesItsTimes() {
        world.metadata.configs.put(
                GROUP, Map.of("share.session.timeout.ms", "50000", "share.heartbeat.interval.ms", "6000"));
        assertEquals(Duration.ofSeconds(6), join("a").heartbeatInterval());
        world.pass(Duration.ofSeconds(45));
        assertEquals(List.of("a"), members());
    }

    @Test
    void badRequestsAndAFullGroupAreRefused() {
        failure(ErrorCode.INVALID_REQUEST, send("a", ShareGroupHeartbeat.JOIN));
        failure(ErrorCode.INVALID_REQUEST, send("", ShareGroupHeartbeat.JOIN, "jobs"));
        failure(ErrorCode.INVALID_REQUEST, send("a", -2));
        List.of("a", "b", "c", "a").forEach(this::join);
        failure(ErrorCode.GROUP_FULL, send("d", ShareGroupHeartbeat.JOIN, "jobs"));
    }

    @Test
    void aShareGroupRefusesConsumersEvenWhenItIsEmpty() {
        join("a");
        result(send("a", ShareGroupHeartbeat.LEAVE));
        world.pass(OffsetExpiration.EMPTY_GROUP_RETENTION.plusMinutes(2));
        failure(ErrorCode.UNKNOWN_GROUP, world.send("c", GroupHeartbeat.JOIN, GroupHeartbeat.Extras.NONE, "jobs"));
        failure(ErrorCode.UNKNOWN_GROUP, world.commit(Optional.empty(), FIRST, 3));
        failure(ErrorCode.UNKNOWN_GROUP, world.coordinator().deleteOffsets(new DeleteOffsets(GROUP, Set.of(FIRST))));
        failure(ErrorCode.INCONSISTENT_GROUP_PROTOCOL, world.coordinator().join(classicJoin(), CALLER));
        assertEquals(GroupType.SHARE, world.describe().type());
    }

    @Test
    void aConsumerGroupRefusesShareMembers() {
        result(world.commit(Optional.empty(), FIRST, 3));
        failure(ErrorCode.UNKNOWN_GROUP, send("a", ShareGroupHeartbeat.JOIN, "jobs"));
        failure(ErrorCode.UNKNOWN_GROUP, world.coordinator().requireShareGroup(GROUP));
        failure(
                ErrorCode.UNKNOWN_GROUP,
                world.coordinator().whileShareGroupIsEmpty(GROUP, true, CompletableFuture::new));
    }

    @Test
    void aResetCreatesTheGroupAndNobodyJoinsUntilItEnds() {
        CompletableFuture<String> reset = new CompletableFuture<>();
        var answer = world.coordinator().whileShareGroupIsEmpty(GROUP, true, () -> reset);
        result(world.coordinator().requireShareGroup(GROUP));
        failure(ErrorCode.OVERLOADED, send("a", ShareGroupHeartbeat.JOIN, "jobs"));
        reset.complete("done");
        assertEquals("done", result(answer));
        assertTrue(join("a").memberEpoch() > 0);
        failure(ErrorCode.GROUP_NOT_EMPTY, world.coordinator().whileShareGroupIsEmpty(GROUP, true, () -> reset));
    }

    @Test
    void aChangeOfTheOrderingCreatesNoGroupAndNobodyJoinsUntilItEnds() {
        CompletableFuture<String> change = new CompletableFuture<>();
        var answer = world.coordinator().changeOrdering(GROUP, () -> change);
        failure(ErrorCode.UNKNOWN_GROUP, world.coordinator().requireShareGroup(GROUP));
        failure(ErrorCode.OVERLOADED, send("a", ShareGroupHeartbeat.JOIN, "jobs"));

        change.complete("done");
        assertEquals("done", result(answer));

        var joining = send("a", ShareGroupHeartbeat.JOIN, "jobs");
        failure(ErrorCode.GROUP_NOT_EMPTY, world.coordinator().changeOrdering(GROUP, () -> change));
        assertTrue(result(joining).memberEpoch() > 0);
    }

    @Test
    void aNewCoordinatorKeepsWorkersOutUntilTheOrderingChangeIsRepeated() {
        failOverDuringAnOrderingChange();
        failure(ErrorCode.OVERLOADED, send("a", ShareGroupHeartbeat.JOIN, "jobs"));
        assertEquals(List.of(), result(world.coordinator().list()).groups());

        result(world.coordinator().changeOrdering(GROUP, () -> CompletableFuture.completedFuture("done")));

        assertTrue(join("a").memberEpoch() > 0);
    }

    @Test
    void anOrderingChangeThatNobodyRepeatsKeepsWorkersOutOnlyForAWhile() {
        failOverDuringAnOrderingChange();
        world.pass(Duration.ofSeconds(1));
        world.pass(OrderingFence.INHERITED_FOR.minusSeconds(1));
        failure(ErrorCode.OVERLOADED, send("a", ShareGroupHeartbeat.JOIN, "jobs"));

        world.pass(Duration.ofSeconds(1));

        assertTrue(join("a").memberEpoch() > 0);
    }

    @Test
    void aFailedOrderingChangeAdmitsWorkersAtOnce() {
        RequestException invalid = new RequestException(ErrorCode.INVALID_REQUEST, "unknown mode");
        failure(
                ErrorCode.INVALID_REQUEST,
                world.coordinator().changeOrdering(GROUP, () -> CompletableFuture.failedFuture(invalid)));

        assertTrue(join("a").memberEpoch() > 0);
    }

    private void failOverDuringAnOrderingChange() {
        CompletableFuture<Boolean> started = new CompletableFuture<>();
        var _ = world.coordinator().changeOrdering(GROUP, () -> {
            started.complete(true);
            return new CompletableFuture<>();
        });
        result(started);
        world.failOver();
    }

    @Test
    void aGroupIsDeletedOnlyWithoutMembersAndAfterItsState() {
        DeleteGroup request = new DeleteGroup(GROUP);
        join("a");
        failure(ErrorCode.GROUP_NOT_EMPTY, world.coordinator().delete(request));
        result(send("a", ShareGroupHeartbeat.LEAVE));
        RequestException away = new RequestException(ErrorCode.NO_LEADER, "the state has no leader");
        failure(ErrorCode.NO_LEADER, world.coordinator().delete(request, _ -> CompletableFuture.failedFuture(away)));
        assertEquals(GroupState.EMPTY, world.describe().state());

        result(world.coordinator().delete(request));
        failure(ErrorCode.UNKNOWN_GROUP, world.coordinator().describe(new DescribeGroup(GROUP)));
        result(world.commit(Optional.empty(), FIRST, 3));
    }

    private static JoinGroup classicJoin() {
        Duration timeout = Duration.ofSeconds(10);
        return new JoinGroup(
                GROUP,
                "",
                Optional.empty(),
                false,
                timeout,
                timeout,
                "consumer",
                List.of(new JoinGroup.Protocol("range", new byte[0])),
                "");
    }
}
