package io.gokafka.broker.coordinator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gokafka.api.BrokerId;
import io.gokafka.api.BrokerInfo;
import io.gokafka.api.LogId;
import io.gokafka.api.TopicNames;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.fake.BrokerWorld;
import io.gokafka.broker.fake.FakeGroup;
import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.tck.consensus.Await;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A third kind of coordinator, added to a broker beside groups and transactions. */
final class CoordinatorRuntimeTest {
    private static final String IN_PARTITION_0 = "b";
    private static final String IN_PARTITION_1 = "a";
    private static final BrokerId OTHER = new BrokerId("other");

    private final BrokerWorld world = new BrokerWorld();
    private final CoordinatorRuntime<Counters> runtime =
            CoordinatorInstallation.install(world.features, Counters.TYPE, 2, FeatureLevel.BASE);

    @AfterEach
    void close() {
        world.close();
    }

    /** Creates the topic, whose partitions nobody leads yet. */
    private void createTopic() {
        world.consensus.leadWhenTold();
        Await.result(world.metadata.createInternalTopic(Counters.TOPIC, 2, FeatureLevel.BASE, "counters"));
        for (int partition : List.of(0, 1)) {
            Await.value(
                    "the partition is open",
                    () -> world.hosted
                            .find(Counters.TOPIC, partition)
                            .flatMap(open -> open.replica().status()));
        }
    }

    private void leadBoth() {
        createTopic();
        raft(0).lead();
        raft(1).lead();
        for (String key : List.of(IN_PARTITION_0, IN_PARTITION_1)) {
            Await.value(
                    "the coordinator is ready",
                    () -> runtime.find(key).filter(c -> c.context.operations().isLeaderReady()));
        }
    }

    private FakeGroup raft(int partition) {
        return world.group(Counters.TOPIC, partition);
    }

    private static RequestException refusal(Runnable call) {
        return assertThrows(RequestException.class, call::run);
    }

    @Test
    void noKeyHasACoordinatorBeforeTheTopicExists() {
        assertEquals(
                ErrorCode.NOT_COORDINATOR, refusal(() -> runtime.require("a")).code());
        assertEquals(ErrorCode.NO_LEADER, refusal(() -> runtime.locate("a")).code());
        assertEquals(List.of(), runtime.listAll(Counters::keys));
    }

    @Test
    void eachKeyGoesToTheCoordinatorOfItsPartition() {
        leadBoth();
        assertEquals(0, runtime.require(IN_PARTITION_0).context.partition().partition());
        assertEquals(1, runtime.require(IN_PARTITION_1).context.partition().partition());
        assertEquals(BrokerWorld.SELF, runtime.locate(IN_PARTITION_0).id());
    }

    @Test
    void aFollowerNamesTheCoordinator() {
        leadBoth();
        BrokerId other = new BrokerId("other");
        world.join(other);
        raft(0).follow(Optional.of(other));

        RequestException refused = refusal(() -> runtime.require(IN_PARTITION_0));
        assertEquals(ErrorCode.NOT_COORDINATOR, refused.code());
        assertEquals(Optional.of(other), refused.failure().leader().map(BrokerInfo::id));
    }

    @Test
    void aLeaderTakesNoRequestBeforeTheClusterKnowsThatItsPartitionHasBegun() {
        createTopic();
        FakeGroup metadata = world.consensus.group(LogId.CLUSTER);
        metadata.holdCommits();
        raft(0).lead();
        assertEquals(Optional.empty(), runtime.find(IN_PARTITION_0));

        metadata.commitsAtOnce();
        metadata.commit();
        Await.value("the coordinator is found", () -> runtime.find(IN_PARTITION_0));
    }

    @Test
    void onlyLeadersOfThisTypeTick() {
        leadBoth();
        Counters follower = runtime.require(IN_PARTITION_0);
        raft(0).follow(Optional.empty());

        runtime.tick().join();
        var otherType = new CoordinatorType<>(
                "others",
                "other",
                TopicNames.CONSUMER_OFFSETS,
                Counters.class,
                InstantSource.system(),
                Counters.State::new,
                Counters::new);
        CoordinatorInstallation.install(world.features, otherType, 2, FeatureLevel.BASE)
                .tick()
                .join();
        assertEquals(0, follower.ticks.get());
        assertEquals(1, runtime.require(IN_PARTITION_1).ticks.get());
    }

    @Test
    void nothingTicksWhileTheBrokerAnswersNoRequests() {
        leadBoth();
        world.router.close();
        runtime.tick().join();
        assertEquals(0, runtime.require(IN_PARTITION_0).ticks.get());
    }

    @Test
    void nothingTicksByMetadataFromBeforeTheBrokersStart() {
        leadBoth();
        world.metadata.heardOf(Long.MAX_VALUE);
        runtime.tick().join();
        assertEquals(0, runtime.require(IN_PARTITION_0).ticks.get());
    }

    @Test
    void aListHasTheKeysOfAllPartitions() {
        leadBoth();
        Await.result(runtime.require(IN_PARTITION_0).increment(IN_PARTITION_0));
        Await.result(runtime.require(IN_PARTITION_1).increment(IN_PARTITION_1));
        assertEquals(Set.of(IN_PARTITION_0, IN_PARTITION_1), Set.copyOf(runtime.listAll(Counters::keys)));
    }

    @Test
    void thereIsNoListWhileALeaderIsNotConfirmed() {
        leadBoth();
        raft(1).becomeStale();
        assertEquals(
                ErrorCode.NO_LEADER,
                refusal(() -> runtime.listAll(Counters::keys)).code());
    }

    @Test
    void thereIsNoListWhileAPartitionHasNoLeader() {
        leadBoth();
        raft(1).follow(Optional.empty());
        assertEquals(
                ErrorCode.NO_LEADER,
                refusal(() -> runtime.listAll(Counters::keys)).code());
    }

    private List<String> listForClient(boolean otherStillLeads) throws InterruptedException {
        return new KeyListing<Counters, String>(
                        world.kernel,
                        runtime,
                        Counters::keys,
                        (_, _) -> List.of(IN_PARTITION_0, IN_PARTITION_1),
                        key -> key,
                        (_, _, _) -> {
                            if (!otherStillLeads) {
                                throw new RequestException(ErrorCode.NOT_LEADER, "the term has ended");
                            }
                        })
                .list(RequestContext.LOCAL);
    }

    private void assertNoList(boolean otherStillLeads) {
        assertEquals(
                ErrorCode.NO_LEADER,
                assertThrows(RequestException.class, () -> listForClient(otherStillLeads))
                        .code());
    }

    @Test
    void aFormerLeaderListsItsPartitionForAClientThatMayHaveAskedTheNewLeaderTooEarly() throws InterruptedException {
        leadBoth();
        world.join(OTHER);
        raft(0).follow(Optional.of(OTHER));

        assertNoList(false);
        assertEquals(List.of(IN_PARTITION_0), listForClient(true));
    }

    @Test
    void aFollowerListsAPartitionOnlyIfTheClientCouldNotAskItsLeader() throws InterruptedException {
        createTopic();
        world.join(OTHER);
        raft(0).follow(Optional.of(OTHER));
        raft(1).follow(Optional.of(OTHER));
        assertEquals(List.of(), listForClient(true));

        world.kernel.directory().starting().notServing(OTHER);
        assertNoList(true);

        world.kernel.directory().starting().serving(OTHER);
        assertEquals(List.of(IN_PARTITION_0, IN_PARTITION_1), listForClient(true));
    }

    @Test
    void aGapInListingsLastsUntilTheLastRefusedClientHasRetried() {
        AtomicLong nanos = new AtomicLong();
        ListingGaps gaps = new ListingGaps(nanos::get);
        gaps.onRole(0, true);
        gaps.onRole(0, false);
        nanos.addAndGet(ListingGaps.LIFETIME.toNanos());
        gaps.keep(gaps.open());
        nanos.addAndGet(ListingGaps.LIFETIME.toNanos());
        assertEquals(Set.of(0), gaps.open().keySet());

        nanos.incrementAndGet();
        assertEquals(Map.of(), gaps.open());
    }
}
