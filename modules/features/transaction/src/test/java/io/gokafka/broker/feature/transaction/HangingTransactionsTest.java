package io.gokafka.broker.feature.transaction;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.RecordBatchBuilder;
import io.gokafka.api.request.Acks;
import io.gokafka.api.request.FindTransactionCoordinator;
import io.gokafka.api.request.InitProducer;
import io.gokafka.api.request.Produce;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.Response;
import io.gokafka.api.request.TransactionRef;
import io.gokafka.broker.coordinator.CoordinatorClock;
import io.gokafka.broker.fake.BrokerWorld;
import io.gokafka.broker.fake.TestBatches;
import io.gokafka.tck.consensus.Await;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A transaction is open in a partition; the coordinators' answers are the test's. */
final class HangingTransactionsTest {
    private static final String ID = "payments";
    private static final Duration MAX_TRANSACTION_TIMEOUT = Duration.ofMinutes(15);
    private static final TopicPartition PARTITION = new TopicPartition("t", 0);

    private final BrokerWorld world = new BrokerWorld(_ -> List.of(new TransactionFeature(CoordinatorClock.system())));
    private final AtomicLong nanos = new AtomicLong();
    private Optional<Map<Long, Set<TopicPartition>>> known = Optional.of(Map.of());
    private boolean isFromBeforeRecovery;
    private final HangingTransactions hanging = new HangingTransactions(
            world.hosted, producers -> known, MAX_TRANSACTION_TIMEOUT, _ -> isFromBeforeRecovery, nanos::get);
    private long producer;

    @BeforeEach
    void aTransactionIsOpen() throws InterruptedException {
        world.createTopic("t", 1);
        ask(new FindTransactionCoordinator(ID));
        producer = ask(new InitProducer(
                        Optional.of(new InitProducer.Transactional(ID, Duration.ofMinutes(1), Optional.empty()))))
                .producerId();
        RecordBatch batch = new RecordBatchBuilder(100)
                .producer(producer, (short) 0, 0)
                .transactional()
                .append(TestBatches.TIME, null, new byte[1], List.of())
                .build();
        ask(new Produce(
                "t",
                Optional.empty(),
                0,
                Acks.ALL,
                batch,
                MAX_TRANSACTION_TIMEOUT,
                Optional.of(new TransactionRef(ID, true))));
        hanging.look();
    }

    @AfterEach
    void close() {
        world.close();
    }

    private <R extends Response> R ask(Request<R> request) {
        return Await.value(
                "an answer to " + request,
                () -> world.send(request)
                        .handle((answer, fault) -> Optional.ofNullable(answer))
                        .join());
    }

    private long stableOffset() {
        return world.hosted.find("t", 0).orElseThrow().reader().lastStableOffset();
    }

    private void pass(Duration time) {
        nanos.addAndGet(time.toNanos());
    }

    @Test
    void oneThatNoCoordinatorKnowsIsAbortedAfterTheLongestTimeAndTwoLooks() throws InterruptedException {
        hanging.look();
        pass(MAX_TRANSACTION_TIMEOUT);
        hanging.look();
        hanging.look();
        pass(Duration.ofMinutes(5));
        hanging.look();
        assertEquals(0, stableOffset());
        hanging.look();
        Await.until("it is aborted", () -> stableOffset() == 2);
    }

    @Test
    void oneFromBeforeARecoveryIsAbortedWithinSeconds() throws InterruptedException {
        isFromBeforeRecovery = true;
        pass(Duration.ofSeconds(5));
        hanging.look();
        assertEquals(0, stableOffset());
        hanging.look();
        Await.until("it is aborted", () -> stableOffset() == 2);
    }

    @Test
    void oneThatACoordinatorKnowsStaysAsLongAsItLikes() throws InterruptedException {
        known = Optional.of(Map.of(producer, Set.of(PARTITION)));
        pass(Duration.ofDays(1));
        hanging.look();
        hanging.look();
        assertEquals(0, stableOffset());
    }

    @Test
    void nothingIsAbortedWhileACoordinatorDoesNotAnswer() throws InterruptedException {
        known = Optional.empty();
        pass(Duration.ofDays(1));
        hanging.look();
        hanging.look();
        assertEquals(0, stableOffset());
    }
}
