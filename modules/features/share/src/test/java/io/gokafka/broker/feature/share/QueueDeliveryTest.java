package io.gokafka.broker.feature.share;

import static io.gokafka.api.request.AcknowledgeType.ACCEPT;
import static io.gokafka.api.request.AcknowledgeType.REJECT;
import static io.gokafka.api.request.AcknowledgeType.RELEASE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeout;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.record.Hole;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.request.Acknowledgement;
import io.gokafka.api.request.CloseShareSession;
import io.gokafka.api.request.CreatePartitions;
import io.gokafka.api.request.DeleteRecords;
import io.gokafka.api.request.DescribeQueues;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.PartitionAcknowledgements;
import io.gokafka.api.request.QueueFigures;
import io.gokafka.api.request.ShareFetch;
import io.gokafka.api.request.SharedPartition;
import io.gokafka.broker.fake.FakeGroup;
import io.gokafka.broker.fake.TestBatches;
import io.gokafka.broker.fake.TransactionBatches;
import io.gokafka.tck.consensus.Await;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Which records a fetch gets, and when. */
final class QueueDeliveryTest extends QueueFixture {
    @Test
    void membersShareAPartitionAndTheFiguresFollow() {
        world.produce(TOPIC, 0, TestBatches.at(1000, "a", "b"));
        world.produce(TOPIC, 0, TestBatches.at(2000, "c", "d", "e"));
        assertEquals(List.of("a#1", "b#1", "c#1"), ann.receive(3));
        assertEquals(List.of("d#1"), bob.receive(1));
        assertEquals(Optional.empty(), ann.acknowledge(0, ACCEPT, REJECT, RELEASE));
        assertEquals(Optional.of(ErrorCode.INVALID_RECORD_STATE), ann.acknowledge(3, ACCEPT));

        QueueFigures stats = stats();
        assertEquals(
                new QueueFigures(
                        GROUP, TOPIC, 0, 2, stats.term(), 3, 1, 1, 1, 0, 2000, 0, 1, 0, false, Optional.empty()),
                stats);
        assertEquals(List.of(stats), ask(new DescribeQueues(0)).partitions());
        assertEquals(List.of("c#2", "e#1"), bob.receive(9));
    }

    @Test
    void aGroupStartsAtTheEndAndReadsAnAddedPartitionFromItsStart() {
        configure("share.auto.offset.reset", "latest");
        produce("old");
        assertEquals(List.of(), ann.receive(9));
        produce("new");
        assertEquals(List.of("new#1"), ann.receive(9));

        ask(new CreatePartitions(TOPIC, 2, List.of(), false));
        world.produce(TOPIC, 1, TestBatches.plain("added"));
        assertEquals(List.of("added#1"), new Member("cy", new SharedPartition(TOPIC, 1)).receive(9));
    }

    @Test
    void oneCommitWakesAsManyWaitingFetchesAsItHasRecords() {
        ann.receive(1);
        bob.receive(1);
        CompletableFuture<ShareFetch.Result> first = ann.fetch(1, LONG);
        CompletableFuture<ShareFetch.Result> second = bob.fetch(1, LONG);
        produce("a", "b");
        assertEquals(
                Set.of(List.of("a#1"), List.of("b#1")),
                Set.of(texts(Await.result(first)), texts(Await.result(second))));
    }

    @Test
    void aReleasedRecordWakesAWaitingFetchAfterItsPause() {
        configure("share.retry.backoff.ms", "50");
        produce("a");
        ann.receive(1);
        CompletableFuture<ShareFetch.Result> waiting = bob.fetch(1, LONG);
        long before = System.currentTimeMillis();
        ann.acknowledge(0, RELEASE);
        assertEquals(List.of("a#2"), texts(Await.result(waiting)));
        assertTrue(System.currentTimeMillis() - before >= 50);
    }

    @Test
    void anAcknowledgementEndsTheWaitOfItsSessionsFetch() {
        produce("a");
        ann.receive(1);
        CompletableFuture<ShareFetch.Result> waiting = ann.fetch(1, LONG);
        assertEquals(Optional.empty(), ann.acknowledge(0, ACCEPT));
        assertEquals(List.of(), texts(Await.result(waiting)));
    }

    @Test
    void aFetchWithoutRecordsDoesNotHoldBackTheOutcomeOfItsAcknowledgements() {
        produce("a");
        ann.receive(1);
        List<PartitionAcknowledgements> accept =
                List.of(new PartitionAcknowledgements(PARTITION, List.of(new Acknowledgement(0, 0, List.of(ACCEPT)))));
        ShareFetch fetch =
                new ShareFetch(GROUP, "ann", 1, accept, List.of(), LONG, 1, 1, ShareFetch.AcquireMode.RECORD_LIMIT);
        ShareFetch.Result result = assertTimeout(LONG.dividedBy(2), () -> ask(fetch));
        assertEquals(Optional.empty(), result.partitions().getFirst().acknowledgeFailure());
        assertEquals(1, stats().startOffset());
    }

    @Test
    void expiredLocksAndClosedConnectionsCountAsDeliveries() {
        produce("a");
        ann.receive(1);
        world.passForGroups(Duration.ofSeconds(30));
        assertEquals(List.of("a#2"), texts(Await.result(bob.fetch(1, LONG))));
        assertEquals(Optional.of(ErrorCode.INVALID_RECORD_STATE), ann.acknowledge(0, ACCEPT));
        ask(new CloseShareSession(GROUP, "bob"));
        assertEquals(List.of("a#3"), ann.receive(1));
    }

    @Test
    void readCommittedSkipsAbortedRecordsAndMarkersAndWaitsForOpenTransactions() {
        configure("share.isolation.level", "read_committed");
        FakeGroup log = world.group(TOPIC, 0);
        produce("first");
        for (RecordBatch batch : List.of(
                TransactionBatches.written(1, 0, 0, "k=aborted"),
                TransactionBatches.written(2, 0, 0, "k=committed"),
                TransactionBatches.aborted(1, 0, 1),
                TransactionBatches.committed(2, 0, 1),
                TransactionBatches.written(3, 0, 0, "k=open"))) {
            Await.result(log.propose(batch, log.status().role().term()).committed());
        }
        assertEquals(List.of("first#1", "committed#1"), ann.receive(9));
        ann.acknowledge(0, ACCEPT);
        ann.acknowledge(2, ACCEPT);
        Await.until("the markers are finished", () -> stats().startOffset() == 5);
        assertEquals(0, stats().lag());
    }

    @Test
    void offsetsThatACopiedLogLacksAreFinished() {
        produce("a");
        FakeGroup log = world.group(TOPIC, 0);
        Await.result(
                log.proposeAt(Hole.of(1, 1, 999_999, 0), log.status().role().term(), 1)
                        .committed());
        produce("far");
        assertEquals(List.of("a#1", "far#1"), ann.receive(9));
        ann.acknowledge(0, ACCEPT);
        assertEquals(1_000_000, stats().startOffset());
        assertEquals(1, stats().lag());
    }

    @Test
    void deletedRecordsAreNeitherLagNorDelivered() {
        produce("a", "b", "c");
        ann.receive(1);
        ann.acknowledge(0, RELEASE);
        ask(new DeleteRecords(TOPIC, 0, 2, LONG));
        assertEquals(1, stats().lag());
        assertEquals(List.of("c#1"), ann.receive(9));
    }
}
