package io.gokafka.broker.feature.transaction;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.RecordBatchBuilder;
import io.gokafka.api.request.Acks;
import io.gokafka.api.request.EndTransaction;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.FindTransactionCoordinator;
import io.gokafka.api.request.InitProducer;
import io.gokafka.api.request.Isolation;
import io.gokafka.api.request.JoinTransaction;
import io.gokafka.api.request.ListOffsets;
import io.gokafka.api.request.ListTransactions;
import io.gokafka.api.request.Produce;
import io.gokafka.api.request.ProducerIdentity;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Response;
import io.gokafka.api.request.TransactionRef;
import io.gokafka.api.request.TransactionState;
import io.gokafka.api.request.WriteMarkers;
import io.gokafka.broker.coordinator.CoordinatorClock;
import io.gokafka.broker.fake.BrokerWorld;
import io.gokafka.broker.fake.TestBatches;
import io.gokafka.tck.consensus.Await;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Transactions on a whole broker: coordinator, partitions and groups are real. */
final class TransactionHandlersTest {
    private static final String ID = "payments";
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final TopicPartition INPUT = new TopicPartition("t", 1);

    private final BrokerWorld world = new BrokerWorld(_ -> List.of(new TransactionFeature(CoordinatorClock.system())));

    @BeforeEach
    void topics() {
        world.createTopic("t", 2);
    }

    @AfterEach
    void close() {
        world.close();
    }

    /** Tries again where clients do. */
    private <R extends Response> R ask(Request<R> request) {
        return Await.value(
                "an answer to " + request,
                () -> world.send(request)
                        .handle((answer, fault) -> {
                            if (fault instanceof RequestException e && e.code().isRetriable()) {
                                return Optional.<R>empty();
                            }
                            if (fault != null) {
                                throw new AssertionError(fault);
                            }
                            return Optional.of(answer);
                        })
                        .join());
    }

    private ErrorCode refusal(Request<?> request) {
        return ((RequestException) Await.failure(world.send(request))).code();
    }

    private ProducerIdentity init() {
        ask(new FindTransactionCoordinator(ID));
        InitProducer.Result result =
                ask(new InitProducer(Optional.of(new InitProducer.Transactional(ID, TIMEOUT, Optional.empty()))));
        return new ProducerIdentity(result.producerId(), result.producerEpoch());
    }

    private void produce(ProducerIdentity producer, int sequence, boolean joins) {
        RecordBatch batch = new RecordBatchBuilder(100)
                .producer(producer.id(), producer.epoch(), sequence)
                .transactional()
                .append(TestBatches.TIME, null, "value".getBytes(StandardCharsets.UTF_8), List.of())
                .build();
        ask(new Produce(
                "t", Optional.empty(), 0, Acks.ALL, batch, TIMEOUT, Optional.of(new TransactionRef(ID, joins))));
    }

    private ProducerIdentity end(ProducerIdentity producer, boolean commits, boolean renews) {
        return ask(new EndTransaction(ID, producer, commits, renews)).producer();
    }

    private long stableOffset() {
        return ask(new ListOffsets("t", 0, new ListOffsets.Query.Latest(), -1, Isolation.READ_COMMITTED))
                .offset();
    }

    private void awaitStable(long offset) {
        Await.until("readers see up to " + offset, () -> stableOffset() == offset);
    }

    @Test
    void recordsAreReadOnceTheirTransactionHasEnded() {
        ProducerIdentity producer = init();
        produce(producer, 0, true);
        produce(producer, 1, true);
        assertEquals(0, stableOffset());
        ProducerIdentity renewed = end(producer, true, true);
        awaitStable(3); // two records and a marker

        produce(renewed, 0, true);
        assertEquals(3, stableOffset());
        assertEquals(
                TransactionState.ONGOING,
                ask(new ListTransactions()).transactions().getFirst().state());
        end(renewed, false, true);
        awaitStable(5);
    }

    @Test
    void clientsOfTheFirstProtocolSayWhatTheyWriteTo() {
        ProducerIdentity producer = init();
        for (int i = 0; i < 2; i++) {
            ask(new JoinTransaction(ID, producer, List.of(new TopicPartition("t", 0)), Optional.empty(), false));
            produce(producer, i, false);
            assertEquals(producer, end(producer, true, false));
            awaitStable(2 * i + 2);
        }
    }

    /** Later markers would be taken for repetitions, and the transactions would never end. */
    @Test
    void noClientNamesTheNumberOfATransaction() {
        ProducerIdentity producer = init();
        WriteMarkers.Marker marker = new WriteMarkers.Marker(
                new TopicPartition("t", 0), Optional.empty(), producer, true, 0, Long.MAX_VALUE);
        assertEquals(ErrorCode.INVALID_REQUEST, refusal(new WriteMarkers(List.of(marker))));
    }

    @Test
    void eachMarkerIsAnswered() {
        ProducerIdentity producer = init();
        produce(producer, 0, true);
        WriteMarkers.Marker open =
                new WriteMarkers.Marker(new TopicPartition("t", 0), Optional.empty(), producer, false, 0, 0);
        WriteMarkers.Marker deleted =
                new WriteMarkers.Marker(new TopicPartition("t", 0), Optional.of(new UUID(1, 1)), producer, false, 0, 0);
        List<Optional<ErrorCode>> failures = ask(new WriteMarkers(List.of(deleted, open))).failures().stream()
                .map(failure -> failure.map(f -> f.code()))
                .toList();
        assertEquals(List.of(Optional.of(ErrorCode.UNKNOWN_TOPIC_ID), Optional.empty()), failures);
        assertEquals(2, stableOffset());
    }

    @Test
    void aTopicThatTheCoordinatorIsAboutToHearOfJoins() {
        ProducerIdentity producer = init();
        CompletableFuture<JoinTransaction.Result> joined = world.send(new JoinTransaction(
                ID, producer, List.of(INPUT, new TopicPartition("new", 0)), Optional.empty(), false));

        world.createTopic("new", 1);

        assertEquals(Map.of(), Await.result(joined).failures());
    }
}
