package io.gokafka.broker.partition.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.RecordBatchBuilder;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Produce;
import io.gokafka.broker.fake.TestBatches;
import io.gokafka.broker.limit.FairShare;
import io.gokafka.broker.partition.write.PartitionWorld;
import io.gokafka.broker.partition.write.TransactionCheck;
import io.gokafka.common.topic.KeyStamp;
import io.gokafka.tck.consensus.Await;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A partition of a broker that has room for 200 idempotency keys and four producers. */
final class IdempotencyKeysTest {
    private static final int MAX_KEYS = 200;

    private final TableBudget budget = new TableBudget(8, 4, MAX_KEYS, FairShare.NONE);
    private final PartitionWorld world = new PartitionWorld(TransactionCheck.NONE, budget);

    @AfterEach
    void close() {
        world.close();
    }

    private static long id(int key) {
        return KeyStamp.idOf(4L * key);
    }

    private RecordBatch batch(int key) {
        return batch(key, 7, 1, world.now());
    }

    private static RecordBatch batch(int key, int fingerprint, int partitions, long time) {
        return new KeyStamp(id(key), fingerprint, partitions)
                .putOn(new RecordBatchBuilder(0))
                .append(time, null, new byte[] {1}, List.of())
                .build();
    }

    private void pass(Duration time) {
        world.advance(time);
        world.partition().maintain();
    }

    private KeyStamp.Lookup seal(int key, int partitions) {
        return Await.result(world.partition().sealKeys(id(key), partitions));
    }

    @Test
    void aRetryGetsTheOriginalOffsetAfterARestartToo() {
        for (int round = 0; round < 3; round++) {
            for (int key = 0; key < 50; key++) {
                assertEquals(key, world.produced(batch(key)));
            }
            world.restart();
        }
        assertEquals(List.of(), world.partition().producers());
    }

    @Test
    void aRetryWaitsForItsOriginalToCommit() {
        world.group().holdCommits();
        CompletableFuture<Produce.Result> original = world.send(batch(1));
        CompletableFuture<Produce.Result> retry = world.send(batch(1));
        assertFalse(retry.isDone());
        assertEquals(ErrorCode.PRODUCER_FENCED, world.refusal(batch(1, 8, 1, world.now())));
        world.group().commit();
        assertEquals(Await.result(original), Await.result(retry));
    }

    @Test
    void aKeyWhoseBatchWasTruncatedIsNewAgain() {
        world.group().holdCommits();
        CompletableFuture<Produce.Result> lost = world.send(batch(1));
        world.group().follow(Optional.of(PartitionWorld.OTHER));
        var _ = Await.failure(lost);
        world.group().truncateUncommitted();
        world.group().receive(batch(2));
        world.group().commitsAtOnce();
        world.group().lead();
        assertEquals(1, world.produced(batch(1)));
        assertEquals(0, world.produced(batch(2)));
    }

    @Test
    void aKeyIsKeptForTheWholeWindowEvenIfItsBatchWasLate() {
        long late = world.now() - KeyStamp.CLOCK_TOLERANCE.toMillis();
        assertEquals(ErrorCode.UNAVAILABLE, world.refusal(batch(1, 7, 1, late - 1)));
        assertEquals(0, world.produced(batch(1, 7, 1, late)));
        pass(KeyStamp.WINDOW);
        assertEquals(0, world.produced(batch(1)));
        pass(Duration.ofMinutes(1));
        assertEquals(1, world.produced(batch(1)));
    }

    @Test
    void aFullBudgetRejectsNewKeysButNeitherRetriesNorProducers() {
        for (int key = 0; key < MAX_KEYS; key++) {
            world.produced(batch(key));
        }
        assertEquals(ErrorCode.OVERLOADED, world.refusal(batch(MAX_KEYS)));
        assertEquals(0, world.produced(batch(0)));
        assertEquals(MAX_KEYS, world.produced(TestBatches.by(5, 0, "a")));
        try (PartitionWorld quiet = new PartitionWorld(TransactionCheck.NONE, budget)) {
            assertEquals(0, quiet.produced(batch(0)));
        }
        pass(KeyStamp.KEPT.plusMinutes(1));
        assertEquals(MAX_KEYS + 1, world.produced(batch(MAX_KEYS)));
    }

    @Test
    void aReplicaThatHadNoMemoryForAKeyRejectsItsRetryInsteadOfStoringItTwice() {
        world.group().follow(Optional.of(PartitionWorld.OTHER));
        for (int key = 0; key < 2 * MAX_KEYS; key++) {
            world.group().receive(batch(key));
            if (key == 0) {
                world.advance(Duration.ofMinutes(3));
            }
        }
        world.group().lead();
        assertEquals(1.5, budget.limits().getLast().usedRatio());
        assertEquals(0, world.produced(batch(0)));
        assertEquals(ErrorCode.OVERLOADED, world.refusal(batch(2 * MAX_KEYS - 1)));
        assertTrue(Await.failure(world.partition().sealKeys(id(2 * MAX_KEYS - 1), 2))
                .toString()
                .contains("had no memory"));
    }

    @Test
    void aSealKeepsOutNewAnchorsOfAnEarlierCountForGood() {
        assertEquals(0, world.produced(batch(1, 7, 2, world.now())));
        assertEquals(new KeyStamp.Lookup(2, true), seal(1, 3));
        assertEquals(new KeyStamp.Lookup(0, true), seal(2, 3));
        world.restart();
        assertEquals(ErrorCode.UNAVAILABLE, world.refusal(batch(2, 7, 2, world.now())));
        assertEquals(0, world.produced(batch(1, 7, 2, world.now())));
        assertEquals(1, world.produced(batch(3, 7, 0, world.now())), "the rest of an earlier request");
        assertEquals(2, world.produced(batch(2, 8, 3, world.now())));
        pass(KeyStamp.KEPT.plusMinutes(1));
        assertEquals(new KeyStamp.Lookup(0, false), seal(1, 3));
        world.restart();
        assertEquals(ErrorCode.UNAVAILABLE, world.refusal(batch(4, 7, 2, world.now())));
    }

    @Test
    void aSealReportsAnAnchorThatWasStillInFlight() {
        world.group().holdCommits();
        var _ = world.send(batch(1, 7, 2, world.now()));
        CompletableFuture<KeyStamp.Lookup> sealed = world.partition().sealKeys(id(1), 3);
        assertEquals(ErrorCode.UNAVAILABLE, world.refusal(batch(2, 7, 2, world.now())));
        assertFalse(sealed.isDone());
        world.group().commit();
        assertEquals(2, Await.result(sealed).partitions());
    }
}
