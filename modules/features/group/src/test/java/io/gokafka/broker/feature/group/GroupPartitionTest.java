package io.gokafka.broker.feature.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.BrokerId;
import io.gokafka.api.LogId;
import io.gokafka.api.TopicNames;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.access.Rights;
import io.gokafka.api.config.Settings;
import io.gokafka.api.record.TransactionMarker;
import io.gokafka.api.request.CommitOffsets;
import io.gokafka.api.request.CommittedOffset;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.FetchOffsets;
import io.gokafka.api.request.ProducerIdentity;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.TransactionRef;
import io.gokafka.api.storage.LogConfig;
import io.gokafka.broker.coordinator.CoordinatorClock;
import io.gokafka.broker.coordinator.CoordinatorPartition;
import io.gokafka.broker.coordinator.StateBudget;
import io.gokafka.broker.coordinator.TopicMark;
import io.gokafka.broker.coordinator.TopicView;
import io.gokafka.broker.fake.FakeConsensus;
import io.gokafka.broker.fake.FakeGroup;
import io.gokafka.broker.fake.MemoryDisk;
import io.gokafka.broker.fake.Stepper;
import io.gokafka.broker.feature.group.config.GroupSettings;
import io.gokafka.broker.feature.group.timeout.MemberTimeouts;
import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.tck.consensus.Await;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Transactions in a partition of groups: with its log, and commits that take their time. */
final class GroupPartitionTest {
    private static final BrokerId SELF = new BrokerId("self");
    private static final LogId LOG = new LogId("groups");
    private static final TopicPartition PARTITION = new TopicPartition("t", 0);
    private static final TransactionMarker COMMITTED = new TransactionMarker(5, (short) 1, true, 1, 1);

    private final Stepper state = new Stepper();
    private final MemoryDisk disk = new MemoryDisk();
    private CoordinatorPartition<GroupCoordinator> partition = open();
    private FakeGroup log = join();

    private CoordinatorPartition<GroupCoordinator> open() {
        GroupServices services = new GroupServices(
                GroupSettings.from(Settings.defaults()),
                _ -> Map.of(),
                new OneTopic(),
                new CoordinatorClock(InstantSource.system(), System::nanoTime),
                () -> FeatureLevel.NEWEST,
                (transaction, producer, asking) -> CompletableFuture.completedFuture(1L),
                new MemberTimeouts(),
                Rights.ALL);
        return CoordinatorPartition.open(
                services.coordinatorType(StateBudget.unbounded()),
                new TopicPartition(TopicNames.CONSUMER_OFFSETS, 0),
                LOG,
                disk.open(),
                LogConfig.DEFAULT,
                state);
    }

    private FakeGroup join() {
        FakeConsensus consensus = new FakeConsensus(SELF, true);
        partition.replica().open(consensus, List.of(SELF), () -> true, () -> 0);
        return consensus.group(LOG);
    }

    @BeforeEach
    void becomeReady() {
        state.settle();
    }

    @AfterEach
    void close() {
        partition.close();
    }

    @Test
    void offsetsThatAreStillBeingStoredWhenTheMarkerComesTakeEffect() {
        log.holdCommits();
        CompletableFuture<CommitOffsets.Result> commit = commit();
        long before = log.status().commitIndex();
        state.settle();
        assertTrue(partition.replica().log().bounds().lastIndex() > before, "the offsets are in the log");
        CompletableFuture<Void> ended = partition.endTransaction(COMMITTED);
        state.settle();
        assertEquals(Map.of(), offsets());
        assertFalse(ended.isDone());
        log.commitsAtOnce();
        log.commit();
        state.result(commit);
        state.result(ended);
        assertEquals(Map.of(PARTITION, 7L), offsets());
    }

    @Test
    void theMarkerIsAnsweredOnceTheOffsetsAreReadable() {
        state.result(commit());
        log.holdCommits();
        CompletableFuture<Void> ended = partition.endTransaction(COMMITTED);
        assertEquals(Map.of(), offsets());
        assertFalse(ended.isDone());
        log.commitsAtOnce();
        log.commit();
        state.result(ended);
        assertEquals(Map.of(PARTITION, 7L), offsets());
    }

    /** It has nothing that waits, but the one that leads by now may have. */
    @Test
    void aLeaderThatHasBeenReplacedTakesNoMarker() {
        log.becomeStale();
        CompletableFuture<Void> ended = partition.endTransaction(COMMITTED);
        state.settle();
        RequestException refused = assertInstanceOf(RequestException.class, Await.failure(ended));
        assertEquals(ErrorCode.NOT_LEADER, refused.code());
    }

    /** The marker is looked at before the new leader has replayed the offsets, and confirmed afterwards. */
    @Test
    void aMarkerThatComesWhileANewLeaderReplaysIsApplied() {
        log.holdCommits();
        long before = log.status().commitIndex();
        var _ = commit();
        state.settle();
        assertTrue(partition.replica().log().bounds().lastIndex() > before, "the offsets are in the log");
        log.follow(Optional.empty());
        log.lead();
        state.settle();
        CompletableFuture<Void> ended = partition.endTransaction(COMMITTED);
        log.commitsAtOnce();
        log.commit();

        state.result(ended);
        assertEquals(Map.of(PARTITION, 7L), offsets());
    }

    @Test
    void whatWaitsForATransactionIsThereAfterARestart() {
        state.result(commit());
        partition.close();
        partition = open();
        log = join();
        state.settle();
        assertEquals(Map.of(), offsets());
        state.result(partition.endTransaction(COMMITTED));
        assertEquals(Map.of(PARTITION, 7L), offsets());
    }

    private CompletableFuture<CommitOffsets.Result> commit() {
        return partition
                .coordinator()
                .commit(new CommitOffsets(
                        "readers",
                        Optional.empty(),
                        Map.of(PARTITION, CommittedOffset.of(7)),
                        Optional.of(new CommitOffsets.InTransaction(
                                new TransactionRef("copier", false), new ProducerIdentity(5, (short) 1)))));
    }

    private Map<TopicPartition, Long> offsets() {
        FetchOffsets request = new FetchOffsets("readers", Optional.empty());
        return state.result(partition.coordinator().fetch(request)).offsets().entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, e -> e.getValue().offset()));
    }

    private static final class OneTopic implements TopicView {
        private final TopicMark mark = new TopicMark(new UUID(1, 1), 1);

        @Override
        public OptionalInt partitionCount(String topic) {
            return OptionalInt.of(1);
        }

        @Override
        public Optional<TopicMark> mark(String topic) {
            return Optional.of(mark);
        }

        @Override
        public boolean isGone(TopicMark topic) {
            return false;
        }

        @Override
        public Set<String> names() {
            return Set.of(PARTITION.topic());
        }
    }
}
