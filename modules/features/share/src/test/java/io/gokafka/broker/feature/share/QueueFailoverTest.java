package io.gokafka.broker.feature.share;

import static io.gokafka.api.request.AcknowledgeType.ACCEPT;
import static io.gokafka.api.request.AcknowledgeType.RELEASE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTimeout;

import io.gokafka.api.request.CreatePartitions;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.PartitionAcknowledgements;
import io.gokafka.api.request.ShareAcknowledge;
import io.gokafka.api.request.ShareFetch;
import io.gokafka.api.request.ShareState;
import io.gokafka.api.request.SharedPartition;
import io.gokafka.broker.fake.FakeGroup;
import io.gokafka.broker.fake.TestBatches;
import io.gokafka.common.request.ListShareStates;
import io.gokafka.common.request.OpenShareState;
import io.gokafka.tck.consensus.Await;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Commits of the stored state, and changes of leaders. */
final class QueueFailoverTest extends QueueFixture {
    @Test
    void anAcknowledgementIsAnsweredOnlyOnceItIsCommitted() {
        produce("a");
        ann.receive(1);
        FakeGroup state = world.group(ShareCoordinator.TOPIC, 0);
        long entries = stateEnd();
        state.holdCommits();
        CompletableFuture<ShareAcknowledge.Result> answer = ann.send(0, RELEASE);
        Await.until("the write is appended", () -> stateEnd() > entries);
        assertFalse(answer.isDone());
        state.commitsAtOnce();
        state.commit();
        assertEquals(
                Optional.empty(), Await.result(answer).partitions().getFirst().failure());
    }

    @Test
    void anAcknowledgementWithoutACommitIsIndeterminateAfterFiveSecondsAndIsStoredLater() {
        produce("a");
        ann.receive(1);
        FakeGroup state = world.group(ShareCoordinator.TOPIC, 0);
        state.holdCommits();
        CompletableFuture<ShareAcknowledge.Result> answer = ann.send(0, RELEASE);
        world.passForGroups(Duration.ofSeconds(5));
        assertEquals(
                Optional.of(ErrorCode.INDETERMINATE),
                Await.result(answer).partitions().getFirst().failure().map(Failure::code));
        state.commitsAtOnce();
        state.commit();
        assertEquals(List.of("a#2"), texts(Await.result(ann.fetch(1, LONG))));
    }

    /** This broker still believes that it leads. The new leader has read the state, and may have delivered the record. */
    @Test
    void anAcknowledgementIsNeitherConfirmedNorStoredOnceANewLeaderHasOpenedTheState() {
        produce("a");
        ann.receive(1);
        ShareState old = ask(new ListShareStates(GROUP)).states().getFirst();
        ShareState opened = ask(new OpenShareState(old.key(), old.term() + 1, OptionalLong.empty()))
                .state()
                .orElseThrow();
        assertEquals(Optional.of(ErrorCode.INDETERMINATE), ann.acknowledge(0, ACCEPT));
        assertEquals(List.of(opened), ask(new ListShareStates(GROUP)).states());
    }

    @Test
    void locksOutliveAChangeOfTheStatesLeader() {
        produce("a", "b");
        ann.receive(2);
        FakeGroup state = world.group(ShareCoordinator.TOPIC, 0);
        long entries = stateEnd();
        state.holdCommits();
        CompletableFuture<ShareAcknowledge.Result> answer = ann.send(0, ACCEPT);
        Await.until("the write is appended", () -> stateEnd() > entries);
        state.follow(Optional.empty());
        state.truncateUncommitted();
        state.commitsAtOnce();
        state.lead();
        assertEquals(
                Optional.empty(), Await.result(answer).partitions().getFirst().failure());
        assertEquals(1, stats().startOffset());
        assertEquals(List.of(), bob.receive(9));
        assertEquals(Optional.empty(), ann.acknowledge(1, ACCEPT));
    }

    @Test
    void aNewLeaderDeliversWhatWasNotAcknowledged() {
        produce("a", "b", "c", "d");
        ann.receive(4);
        ann.acknowledge(1, ACCEPT, RELEASE);
        world.group(TOPIC, 0).follow(Optional.empty());
        assertEquals(Optional.of(ErrorCode.NO_LEADER), ann.acknowledge(0, ACCEPT));
        world.group(TOPIC, 0).lead();
        assertEquals(List.of("a#1", "c#2", "d#1"), bob.receive(9));
    }

    @Test
    void aLeaderThatWasReplacedDeliversNothing() {
        ann.receive(1);
        produce("a");
        world.group(TOPIC, 0).becomeStale();
        ShareFetch.PartitionResult result =
                Await.result(ann.fetch(1, Duration.ZERO)).partitions().getFirst();
        assertEquals(List.of(), result.acquired());
        assertEquals(Optional.of(ErrorCode.NO_LEADER), result.failure().map(Failure::code));
    }

    @Test
    void aLeaderThatIsCutOffWaitsOnceForAllPartitionsOfAFetch() {
        int count = 12;
        ask(new CreatePartitions(TOPIC, count, List.of(), false));
        List<PartitionAcknowledgements> all = IntStream.range(0, count)
                .mapToObj(i -> new PartitionAcknowledgements(new SharedPartition(TOPIC, i), List.of()))
                .toList();
        ShareFetch.AcquireMode mode = ShareFetch.AcquireMode.RECORD_LIMIT;
        AtomicInteger epoch = new AtomicInteger();
        Function<Duration, ShareFetch.Result> fetch = wait ->
                ask(new ShareFetch(GROUP, "ann", epoch.getAndIncrement(), all, List.of(), wait, 1 << 20, count, mode));
        Await.until("all partitions have a leader", () -> hasNoFailure(fetch.apply(Duration.ZERO)));
        for (int i = 0; i < count; i++) {
            world.produce(TOPIC, i, TestBatches.plain("first"));
            Await.until("the queue delivers", () -> hasRecords(fetch.apply(Duration.ZERO)));
        }
        for (int i = 0; i < count; i++) {
            world.produce(TOPIC, i, TestBatches.plain("second"));
            world.group(TOPIC, i).holdBarriers();
        }
        List<ShareFetch.PartitionResult> results = assertTimeout(Duration.ofSeconds(count - 2), () -> fetch.apply(LONG))
                .partitions();
        assertEquals(count, results.size());
        for (ShareFetch.PartitionResult result : results) {
            assertEquals(List.of(), result.acquired());
            assertEquals(Optional.of(ErrorCode.NO_LEADER), result.failure().map(Failure::code));
        }
    }

    private static boolean hasNoFailure(ShareFetch.Result result) {
        return result.partitions().stream().allMatch(each -> each.failure().isEmpty());
    }

    private static boolean hasRecords(ShareFetch.Result result) {
        return result.partitions().stream().anyMatch(each -> !each.acquired().isEmpty());
    }

    private long stateEnd() {
        return world.hosted
                .find(ShareCoordinator.TOPIC, 0)
                .orElseThrow()
                .replica()
                .log()
                .bounds()
                .endOffset();
    }
}
