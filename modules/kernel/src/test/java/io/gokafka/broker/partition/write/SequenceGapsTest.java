package io.gokafka.broker.partition.write;

import static io.gokafka.broker.fake.TestBatches.by;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.gokafka.api.consensus.ConsensusException;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.RecordBatchBuilder;
import io.gokafka.api.record.TransactionMarker;
import io.gokafka.api.request.Acks;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Produce;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.TransactionRef;
import io.gokafka.broker.fake.TestBatches;
import io.gokafka.broker.partition.state.ProducerBudget;
import io.gokafka.broker.partition.state.ProducerTable;
import io.gokafka.tck.consensus.Await;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What a batch is told that does not follow its producer's last batch. */
final class SequenceGapsTest {
    private volatile CompletableFuture<Long> coordinator = CompletableFuture.completedFuture(1L);
    private final PartitionWorld world = new PartitionWorld((transaction, producer, partition) -> coordinator);

    @AfterEach
    void close() {
        world.close();
    }

    @Test
    void aBatchBehindARefusedOneIsRetriedHoweverOftenThatIsRefused() {
        world.produced(by(7, 0, "a"));
        for (int i = 0; i < 2 * SequenceGaps.ATTEMPTS; i++) {
            world.group().refuseNext(new ConsensusException.Overloaded("full"));
            assertInstanceOf(ConsensusException.Overloaded.class, Await.failure(world.send(by(7, 1, "b"))));
            assertEquals(ErrorCode.OVERLOADED, world.refusal(by(7, 2, "c")));
            assertEquals(ErrorCode.OVERLOADED, world.refusal(by(7, 3, "d")));
        }
        world.produced(by(7, 1, "b"));
        assertEquals(ErrorCode.OVERLOADED, world.refusal(by(7, 3, "d")), "c is still to come");
        world.produced(by(7, 2, "c"));
        world.produced(by(7, 3, "d"));
        assertEquals(List.of("a", "b", "c", "d"), world.values());
        assertEquals(ErrorCode.OUT_OF_ORDER_SEQUENCE, world.refusal(by(7, 9, "gap")), "nothing is to come");
    }

    /** A thread reads the clock before it has its turn, so another producer's batch can bring an earlier time than the refusal had. */
    @Test
    void aRefusalOutlivesAnArrivalWithAnEarlierTime() {
        world.produced(by(7, 0, "a"));
        refuseForLackOfSpace(by(7, 1, "b"));
        world.advance(Duration.ofMillis(-1));
        world.produced(by(8, 0, "x"));
        assertEquals(ErrorCode.OVERLOADED, world.refusal(by(7, 2, "c")));
    }

    @Test
    void aNewLeaderExpectsTheBatchThatAnotherLeaderRefused() {
        world.produced(by(7, 0, "a"));
        world.group().follow(Optional.of(PartitionWorld.OTHER));
        world.group().lead();
        assertEquals(ErrorCode.OVERLOADED, world.refusal(by(7, 2, "c")));
        assertEquals(ErrorCode.OVERLOADED, world.refusal(by(7, 1, 1, "of the next epoch")));
        assertEquals(1, world.produced(by(7, 1, "b")));
        assertEquals(2, world.produced(by(7, 2, "c")));
    }

    @Test
    void aRefusalCountsInTheNextTermOfTheSameLeader() {
        world.produced(by(7, 0, "a"));
        refuseForLackOfSpace(by(7, 2, "c"));
        world.group().lead();
        world.produced(by(7, 1, "b"));
        assertEquals(ErrorCode.OVERLOADED, world.refusal(by(7, 3, "d")));
    }

    /** A disk that is nearly full refuses a large batch and takes a small one. */
    @Test
    void noBatchOfANewProducerOvertakesOneThatFoundTheDiskFull() {
        for (int i = 0; i < 2 * SequenceGaps.ATTEMPTS; i++) {
            refuseForLackOfSpace(by(7, 0, "a"));
            assertEquals(ErrorCode.OVERLOADED, world.postponement(by(7, 1, "b")));
        }
        assertEquals(List.of(), world.values());
    }

    @Test
    void aBatchBehindOneThatTheCoordinatorDidNotConfirmIsRetried() {
        world.produced(by(7, 0, "a"));
        coordinator = CompletableFuture.failedFuture(new RequestException(ErrorCode.NOT_COORDINATOR, "away"));
        assertEquals(ErrorCode.CONCURRENT_TRANSACTIONS, code(sendInTransaction(1, PartitionWorld.LONG)));
        assertEquals(ErrorCode.OVERLOADED, code(sendInTransaction(2, PartitionWorld.LONG)));
    }

    @Test
    void aProducerThatHasGivenTheRefusedBatchUpIsToldOfTheGapInTheEnd() {
        world.produced(by(7, 0, "a"));
        refuseForLackOfSpace(by(7, 1, "given up"));
        for (int i = 0; i < SequenceGaps.ATTEMPTS; i++) {
            assertEquals(ErrorCode.OVERLOADED, world.postponement(by(7, 2, "c")));
            assertEquals(ErrorCode.OVERLOADED, world.postponement(by(7, 3, "d")));
        }
        assertEquals(ErrorCode.OUT_OF_ORDER_SEQUENCE, world.refusal(by(7, 2, "c")));
        assertEquals(1, world.produced(by(7, 1, 0, "c")));
    }

    /** Without the error, librdkafka keeps its epoch when it aborts, and its next transaction fails too. */
    @Test
    void aBatchBehindAnInvalidOneIsToldOfTheGapAtOnce() {
        world.produced(by(7, 0, "a"));
        assertEquals(ErrorCode.RECORD_TOO_LARGE, world.refusal(by(7, 1, "b".repeat(PartitionWorld.MAX_BATCH))));
        assertEquals(ErrorCode.OUT_OF_ORDER_SEQUENCE, world.refusal(by(7, 2, "c")));

        refuseForLackOfSpace(by(7, 1, "smaller"));
        assertEquals(ErrorCode.OVERLOADED, world.refusal(by(7, 2, "c")), "the smaller batch will come again");
    }

    @Test
    void aGapAfterAnOrdinaryElectionIsNeverTaken() {
        world.produced(by(7, 0, "a"));
        world.group().lead();
        retryUntilDecided(by(7, 5, "f"));
        assertEquals(ErrorCode.OUT_OF_ORDER_SEQUENCE, world.refusal(by(7, 5, "f")));
    }

    @Test
    void aProducerGoesOnAfterARecoveryThatLostItsBatches() {
        world.produced(by(7, 0, "a"));
        world.group().recover();
        retryUntilDecided(by(7, 5, "f"));
        assertEquals(1, world.produced(by(7, 5, "f")));
        assertEquals(2, world.produced(by(7, 6, "g")));

        world.group().lead();
        retryUntilDecided(by(7, 9, "j"));
        assertEquals(ErrorCode.OUT_OF_ORDER_SEQUENCE, world.refusal(by(7, 9, "j")), "the recovery did not lose these");
    }

    @Test
    void aTransactionDoesNotGoOnAfterARecoveryThatLostItsBatches() {
        Await.result(sendInTransaction(0, PartitionWorld.LONG));
        world.group().recover();
        for (int i = 1; i < SequenceGaps.ATTEMPTS; i++) {
            assertEquals(ErrorCode.OVERLOADED, world.postponement(() -> sendInTransaction(5, PartitionWorld.LONG)));
        }
        assertEquals(ErrorCode.OUT_OF_ORDER_SEQUENCE, code(sendInTransaction(5, PartitionWorld.LONG)));
    }

    /** Its successor may have the batches between. */
    @Test
    void aDeposedLeaderReportsNoGap() {
        world.produced(by(7, 0, "a"));
        world.group().becomeStale();
        assertInstanceOf(ConsensusException.NotLeader.class, Await.failure(world.send(by(7, 5, "f"))));
    }

    @Test
    void aProducerThatIsForgottenAfterItsFirstBatchGoesOn() {
        refuseForLackOfSpace(by(7, 0, "a"));
        world.produced(by(7, 0, "a"));
        world.advance(ProducerBudget.SHORT_EXPIRATION.plusSeconds(1));
        for (int other = 0; other < ProducerTable.USUAL_PRODUCERS; other++) {
            world.group().receive(by(100 + other, 0, "x"));
        }
        retryUntilDecided(by(7, 1, "b"));
        assertEquals(1 + ProducerTable.USUAL_PRODUCERS, world.produced(by(7, 1, "b")));
    }

    @Test
    void aRetryIsRecognizedHoweverManyProducersCameBetween() {
        world.produced(by(7, 0, "a"));
        for (int other = 0; other < 2 * ProducerTable.USUAL_PRODUCERS; other++) {
            world.group().receive(by(100 + other, 0, "x"));
        }
        assertEquals(0, world.produced(by(7, 0, "a")));
    }

    /** In Kafka's first transaction protocol, sequence numbers go on from one transaction to the next. */
    @Test
    void aForgottenProducerGoesOnAfterAMarkerHasMadeItKnownAgain() {
        world.partition().replica().begun();
        Await.result(world.partition().endTransaction(new TransactionMarker(7, (short) 0, true, 1, 1)));
        for (int i = 1; i < SequenceGaps.ATTEMPTS; i++) {
            assertEquals(ErrorCode.OVERLOADED, world.postponement(() -> sendInTransaction(5, PartitionWorld.LONG)));
        }
        assertEquals(1, Await.result(sendInTransaction(5, PartitionWorld.LONG)).baseOffset());
    }

    @Test
    void anExpiredProducerGoesOnAtOnceAlsoAfterARestartAndAnElection() {
        world.produced(by(7, 0, "a"));
        world.produced(by(8, 0, "x"));
        expireProducers();
        assertEquals(2, world.produced(by(7, 1, "b")));

        world.restart();
        world.group().lead();
        assertEquals(3, world.produced(by(8, 1, "y")));
        assertEquals(3, world.produced(by(8, 1, "y")), "a retry is no new batch");
    }

    @Test
    void noBatchOfAnExpiredProducerOvertakesOneThatWentToAnotherBroker() {
        world.produced(by(7, 0, "a"));
        expireProducers();

        assertEquals(ErrorCode.OVERLOADED, world.refusal(by(7, 1, 1, "of the next epoch")));
        assertEquals(ErrorCode.OVERLOADED, world.refusal(by(7, 2, "c")));
        world.produced(by(7, 1, "b"));
        world.produced(by(7, 2, "c"));
        assertEquals(List.of("a", "b", "c"), world.values());
    }

    private void expireProducers() {
        world.advance(Duration.ofDays(3));
        world.partition().maintain();
    }

    private void retryUntilDecided(RecordBatch batch) {
        for (int i = 1; i < SequenceGaps.ATTEMPTS; i++) {
            assertEquals(ErrorCode.OVERLOADED, world.postponement(batch));
        }
    }

    private void refuseForLackOfSpace(RecordBatch batch) {
        world.freeSpace.fill();
        assertEquals(ErrorCode.DISK_FULL, world.refusal(batch));
        world.freeSpace.empty();
    }

    private CompletableFuture<Produce.Result> sendInTransaction(int sequence, Duration timeout) {
        RecordBatch batch = new RecordBatchBuilder(100)
                .producer(7, (short) 0, sequence)
                .transactional()
                .append(TestBatches.TIME, null, new byte[1], List.of())
                .build();
        Optional<TransactionRef> transaction = Optional.of(new TransactionRef("payments", true));
        return world.partition().writer().produce(batch, Acks.ALL, timeout, transaction);
    }

    private static ErrorCode code(CompletableFuture<?> refused) {
        return assertInstanceOf(RequestException.class, Await.failure(refused)).code();
    }
}
