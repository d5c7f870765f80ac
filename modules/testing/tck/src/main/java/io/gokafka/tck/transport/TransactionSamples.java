package io.gokafka.tck.transport;

import io.gokafka.api.record.RecordBatchBuilder;
import io.gokafka.api.request.AbortedTransaction;
import io.gokafka.api.request.Acks;
import io.gokafka.api.request.CommitOffsets;
import io.gokafka.api.request.CommittedOffset;
import io.gokafka.api.request.DescribeProducers;
import io.gokafka.api.request.DescribeTransaction;
import io.gokafka.api.request.EndTransaction;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Fetch;
import io.gokafka.api.request.FetchOffsets;
import io.gokafka.api.request.FindTransactionCoordinator;
import io.gokafka.api.request.InitProducer;
import io.gokafka.api.request.Isolation;
import io.gokafka.api.request.JoinTransaction;
import io.gokafka.api.request.ListOffsets;
import io.gokafka.api.request.ListTransactions;
import io.gokafka.api.request.Produce;
import io.gokafka.api.request.ProducerIdentity;
import io.gokafka.api.request.TransactionRef;
import io.gokafka.api.request.TransactionState;
import io.gokafka.api.request.WriteMarkers;
import io.gokafka.api.storage.LogSlice;
import io.gokafka.tck.transport.Samples.Sample;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Samples of transaction requests, and of the transactional parts of other requests. */
final class TransactionSamples {
    private static final long BIG = 1L << 40;
    private static final String NAME = "billing €";
    private static final ProducerIdentity PRODUCER = new ProducerIdentity(BIG, Short.MAX_VALUE);
    private static final ProducerIdentity FIRST_PRODUCER = new ProducerIdentity(0, (short) 0);

    private TransactionSamples() {}

    static List<Sample> all() {
        return Stream.of(coordinating(), ending(), within(), describing())
                .flatMap(List::stream)
                .toList();
    }

    private static List<Sample> coordinating() {
        return List.of(
                new Sample(new FindTransactionCoordinator(NAME), new FindTransactionCoordinator.Result(Samples.LEADER)),
                init(Optional.empty()),
                init(Optional.of(PRODUCER)),
                init(Optional.of(FIRST_PRODUCER)),
                new Sample(
                        new JoinTransaction(
                                NAME, PRODUCER, List.of(Samples.FIRST, Samples.SECOND), Optional.of("readers"), false),
                        new JoinTransaction.Result(BIG, Map.of())),
                new Sample(
                        new JoinTransaction(NAME, FIRST_PRODUCER, List.of(), Optional.empty(), true),
                        new JoinTransaction.Result(
                                1, Map.of(Samples.SECOND, Samples.failure(ErrorCode.INVALID_TRANSACTION_STATE)))));
    }

    private static Sample init(Optional<ProducerIdentity> current) {
        return new Sample(
                new InitProducer(Optional.of(new InitProducer.Transactional(NAME, Duration.ofMillis(1234), current))),
                new InitProducer.Result(BIG, (short) 7));
    }

    private static List<Sample> ending() {
        return List.of(
                new Sample(new EndTransaction(NAME, PRODUCER, true, true), new EndTransaction.Result(FIRST_PRODUCER)),
                new Sample(new EndTransaction(NAME, PRODUCER, false, false), new EndTransaction.Result(PRODUCER)),
                new Sample(
                        new WriteMarkers(List.of(
                                new WriteMarkers.Marker(Samples.FIRST, Optional.of(Samples.ID), PRODUCER, true, 5, BIG),
                                new WriteMarkers.Marker(
                                        Samples.SECOND, Optional.empty(), FIRST_PRODUCER, false, 0, 0))),
                        new WriteMarkers.Result(
                                List.of(Optional.empty(), Optional.of(Samples.failure(ErrorCode.NOT_LEADER))))));
    }

    private static List<Sample> within() {
        return List.of(
                produce(true),
                produce(false),
                new Sample(
                        new Fetch(List.of(), 0, 0, Duration.ZERO, false, Isolation.READ_COMMITTED),
                        new Fetch.Result(List.of(new Fetch.PartitionResult(
                                "orders",
                                0,
                                Optional.empty(),
                                BIG,
                                0,
                                LogSlice.of(Samples.batch("one").buffer()),
                                0,
                                List.of(new AbortedTransaction(BIG, 3), new AbortedTransaction(0, 0)),
                                Optional.empty())))),
                new Sample(
                        new ListOffsets("orders", 7, new ListOffsets.Query.Latest(), 3, Isolation.READ_COMMITTED),
                        new ListOffsets.Result(BIG, -1)),
                commit(true),
                commit(false),
                new Sample(
                        new FetchOffsets("readers", Optional.empty(), Optional.empty(), true),
                        new FetchOffsets.Result(Map.of(), Set.of(Samples.FIRST, Samples.SECOND))));
    }

    private static Sample produce(boolean joins) {
        return new Sample(
                new Produce(
                        "orders",
                        Optional.empty(),
                        7,
                        Acks.ALL,
                        new RecordBatchBuilder(100)
                                .producer(BIG, (short) 3, 0)
                                .transactional()
                                .append(BIG, null, new byte[] {1}, List.of())
                                .build(),
                        Duration.ofSeconds(1),
                        Optional.of(new TransactionRef(NAME, joins))),
                new Produce.Result(1, 0));
    }

    private static Sample commit(boolean joins) {
        return new Sample(
                new CommitOffsets(
                        "readers",
                        Optional.empty(),
                        Map.of(Samples.FIRST, CommittedOffset.of(4)),
                        Optional.of(new CommitOffsets.InTransaction(new TransactionRef(NAME, joins), PRODUCER))),
                new CommitOffsets.Result(Map.of()));
    }

    private static List<Sample> describing() {
        return List.of(
                new Sample(
                        new DescribeProducers("orders", 7),
                        new DescribeProducers.Result(List.of(
                                new DescribeProducers.Producer(BIG, (short) 3, 8, BIG, 0, 0),
                                new DescribeProducers.Producer(0, (short) 0, 0, 0, 5, BIG)))),
                new Sample(
                        new ListTransactions(),
                        new ListTransactions.Result(
                                Arrays.stream(TransactionState.values())
                                        .map(state -> new ListTransactions.Transaction(
                                                "t-" + state, BIG, state, state == TransactionState.ONGOING ? BIG : -1))
                                        .toList(),
                                0)),
                new Sample(
                        new DescribeTransaction(NAME),
                        new DescribeTransaction.Result(
                                PRODUCER,
                                TransactionState.ONGOING,
                                Duration.ofMillis(1234),
                                BIG,
                                List.of(Samples.FIRST, Samples.SECOND))),
                new Sample(
                        new DescribeTransaction("t"),
                        new DescribeTransaction.Result(
                                FIRST_PRODUCER, TransactionState.EMPTY, Duration.ofMinutes(1), -1, List.of())));
    }
}
