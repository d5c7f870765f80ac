package io.gokafka.broker.hosting;

import static io.gokafka.broker.fake.BrokerWorld.SELF;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.BrokerId;
import io.gokafka.api.BrokerInfo;
import io.gokafka.api.LogId;
import io.gokafka.api.request.Acks;
import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.Fetch;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.Produce;
import io.gokafka.api.request.ReportLeaders;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.fake.BrokerWorld;
import io.gokafka.broker.fake.FakeGroup;
import io.gokafka.broker.fake.TestBatches;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.tck.consensus.Await;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Which leader clients are told of while leadership changes, and what becomes of their records. */
@Timeout(60)
final class LeaderChangeTest {
    private static final BrokerId A = new BrokerId("a");
    private static final BrokerId B = new BrokerId("b");
    private static final BrokerId C = new BrokerId("c");
    private static final Metadata QUESTION = new Metadata(List.of("t"), false, false);

    private final BrokerWorld world = new BrokerWorld();

    @BeforeEach
    void join() {
        List.of(A, B, C).forEach(world::join);
        world.consensus.setReachable(Set.of(SELF, A, B, C));
        world.consensus.leadWhenTold();
    }

    @AfterEach
    void close() {
        world.close();
    }

    private void create(BrokerId... replicas) {
        Await.result(
                world.metadata.createTopic(new CreateTopic("t", 0, 0, Map.of(), false, List.of(List.of(replicas)))));
    }

    private FakeGroup opened() {
        create(SELF, A, B);
        Await.until(
                "the partition is open",
                () -> world.hosted
                        .find("t", 0)
                        .flatMap(p -> p.replica().status())
                        .isPresent());
        return world.group("t", 0);
    }

    private FakeGroup led() {
        FakeGroup group = opened();
        group.lead();
        Await.until("the leader is named", () -> named().isPresent() && world.hosted.areAllOpen());
        return group;
    }

    private static Optional<BrokerId> leaderIn(CompletableFuture<Metadata.Result> answer) {
        return Await.result(answer).topics().getFirst().partitions().getFirst().leader();
    }

    private Optional<BrokerId> named() {
        return leaderIn(world.send(QUESTION));
    }

    private CompletableFuture<Produce.Result> produce() {
        return world.send(new Produce("t", 0, Acks.ALL, TestBatches.plain("a"), Duration.ofSeconds(20)));
    }

    private CompletableFuture<Produce.Result> heldProduce() {
        world.passForGroups(Duration.ofHours(-1)); // the wait must not run out on a busy machine
        CompletableFuture<CompletableFuture<Produce.Result>> submitted = new CompletableFuture<>();
        Thread sender = Thread.startVirtualThread(() -> submitted.complete(produce()));
        Await.until("the request waits", () -> submitted.isDone() || sender.getState() == Thread.State.TIMED_WAITING);
        assertFalse(submitted.isDone());
        return submitted.thenCompose(answer -> answer);
    }

    private static Failure refusal(CompletableFuture<?> answer) {
        return assertInstanceOf(RequestException.class, Await.failure(answer)).failure();
    }

    @Test
    void theOldLeaderIsNamedUntilTheNewLeaderIsKnown() {
        FakeGroup group = led();
        group.follow(Optional.empty());
        assertEquals(Optional.of(SELF), named());
        group.follow(Optional.of(A));
        group.follow(Optional.empty());
        assertEquals(Optional.of(A), named());
        assertEquals(Optional.empty(), leaderIn(world.sendAsBroker(QUESTION)), "brokers are told what is certain");
        group.follow(Optional.of(B));
        assertEquals(Optional.of(B), named());
    }

    @Test
    void aPartitionWhoseElectionsFailIsOfflineAfterFiveSeconds() {
        FakeGroup group = led();
        group.follow(Optional.empty());
        world.passForGroups(Duration.ofSeconds(5));
        group.follow(Optional.empty());
        assertEquals(Optional.empty(), named());
        assertEquals(ErrorCode.NO_LEADER, refusal(produce()).code());
    }

    @Test
    void aPartitionWithoutItsMajorityIsOfflineAtOnce() {
        led().follow(Optional.empty());
        world.consensus.setReachable(Set.of(SELF, C));
        assertEquals(Optional.empty(), named());
    }

    @Test
    void aDeadLeaderIsNotNamed() {
        FakeGroup group = led();
        group.follow(Optional.of(A));
        group.follow(Optional.empty());
        world.consensus.setReachable(Set.of(SELF, B, C));
        assertEquals(Optional.empty(), named());
    }

    @Test
    void aLeaderThatHasResignedNeitherNamesItselfNorHoldsRecords() {
        FakeGroup group = led();
        group.loseSilently();
        group.listener().onRole(group.status().role());
        world.passForGroups(Duration.ofHours(-1));
        assertEquals(Optional.empty(), named());
        assertEquals(ErrorCode.NO_LEADER, refusal(produce()).code());
    }

    @Test
    void aBrokerWithoutAReplicaNamesTheOldLeaderForFiveSeconds() {
        create(A, B, C);
        world.reportLeader("t", A);
        Await.until("the leader is named", () -> named().isPresent());
        PartitionKey key =
                new PartitionKey(world.metadata.image().topic("t").orElseThrow().id(), 0);
        world.hosted.reports().told(A, new ReplicaReport(1, Map.of(), Map.of(key, 100L)));
        assertEquals(Optional.of(A), named());

        world.passForGroups(Duration.ofSeconds(5));
        world.hosted.reports().told(A, new ReplicaReport(2, Map.of(), Map.of(key, 100L)));
        assertEquals(Optional.empty(), named());
    }

    @Test
    void aReplicaThatNoLeaderSpeaksToGoesByTheMetadata() {
        FakeGroup group = led();
        group.follow(Optional.empty());
        PartitionKey key =
                new PartitionKey(world.metadata.image().topic("t").orElseThrow().id(), 0);
        long term = group.status().role().term();
        Await.result(world.metadata.reportLeaders(
                new ReportLeaders(A, List.of(new ReportLeaders.Led(key.topic(), 0, term)))));
        world.passForGroups(Duration.ofMinutes(1));
        Await.until("the reported leader is named", () -> named().equals(Optional.of(A)));

        world.hosted.reports().told(A, new ReplicaReport(1, Map.of(key, Map.of(A, "no files")), Map.of()));
        assertEquals(Optional.empty(), named());
    }

    @Test
    void aLeaderWhoseReplicaHasMovedAwayIsNamedUntilTheSuccessorReports() {
        create(A, B, C);
        world.reportLeader("t", SELF);
        Await.until(
                "the report is applied",
                () -> world.hosted.areAllOpen()
                        && !world.metadata.image().leaders().isEmpty());
        assertEquals(Optional.of(SELF), named());

        world.consensus.group(LogId.CLUSTER).follow(Optional.empty());
        assertEquals(Optional.empty(), named());
    }

    @Test
    void theOldLeaderRefusesAFetchOnlyWhenItKnowsTheSuccessor() {
        FakeGroup group = led();
        group.follow(Optional.empty());
        world.passForGroups(Duration.ofHours(-1));
        CompletableFuture<Fetch.Result> held =
                world.send(new Fetch(List.of(new Fetch.Partition("t", 0, 0, 100, -1)), 0, 100, Duration.ZERO, false));
        assertThrows(TimeoutException.class, () -> held.get(100, TimeUnit.MILLISECONDS));
        group.follow(Optional.of(A));
        assertTrue(Await.result(held).partitions().getFirst().failure().isPresent());
    }

    @Test
    void theOldLeaderRefusesARecordOnlyWhenAllBrokersCanNameTheSuccessor() {
        led().follow(Optional.of(A));
        CompletableFuture<Produce.Result> held = heldProduce();
        world.reportLeader("t", A);
        assertEquals(Optional.of(A), refusal(held).leader().map(BrokerInfo::id));
    }

    @Test
    void aRecordOutlastsAnElectionThatKeepsTheLeader() {
        FakeGroup group = led();
        group.follow(Optional.empty());
        CompletableFuture<Produce.Result> held = heldProduce();
        group.lead();
        assertEquals(0, Await.result(held).baseOffset());
    }

    @Test
    void aFirstLeaderIsNamedOnlyWhenItTakesRecords() {
        FakeGroup group = opened();
        FakeGroup metadata = world.consensus.group(LogId.CLUSTER);
        metadata.holdCommits();
        group.lead();
        assertEquals(Optional.empty(), named());
        CompletableFuture<Produce.Result> held = heldProduce();

        metadata.commitsAtOnce();
        metadata.commit();
        assertEquals(0, Await.result(held).baseOffset());
        assertEquals(Optional.of(SELF), named());
    }
}
