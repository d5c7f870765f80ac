package io.gokafka.broker.feature.transaction;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.BrokerId;
import io.gokafka.api.BrokerInfo;
import io.gokafka.api.HostPort;
import io.gokafka.api.TopicNames;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.request.CommitOffsets;
import io.gokafka.api.request.CommittedOffset;
import io.gokafka.api.request.DescribeTransaction;
import io.gokafka.api.request.EndTransaction;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.FetchOffsets;
import io.gokafka.api.request.FindCoordinator;
import io.gokafka.api.request.FindTransactionCoordinator;
import io.gokafka.api.request.InitProducer;
import io.gokafka.api.request.JoinTransaction;
import io.gokafka.api.request.ListTransactions;
import io.gokafka.api.request.ProducerIdentity;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Requests;
import io.gokafka.api.request.Response;
import io.gokafka.api.request.TransactionRef;
import io.gokafka.api.request.TransactionState;
import io.gokafka.api.transport.ClientTransport;
import io.gokafka.broker.coordinator.CoordinatorPartitioner;
import io.gokafka.broker.fake.BrokerWorld;
import io.gokafka.broker.fake.FakeGroup;
import io.gokafka.broker.fake.Logged;
import io.gokafka.broker.feature.group.GroupBroker;
import io.gokafka.broker.feature.group.HangingOffsets;
import io.gokafka.broker.partition.replica.Replica;
import io.gokafka.broker.peer.Peers;
import io.gokafka.common.storage.EntryRun;
import io.gokafka.tck.consensus.Await;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the real coordinators say of a transaction that has an offset, and what becomes of the offset when its marker was lost. */
final class KnownTransactionsTest {

    private static final String ID = "payments";
    private static final String GROUP = "readers";
    private static final TopicPartition INPUT = new TopicPartition("t", 0);
    private static final BrokerId OTHER = new BrokerId("other");

    private final BrokerWorld world = GroupBroker.create();
    private final AtomicLong nanos = new AtomicLong();
    private final KnownTransactions known = new KnownTransactions(
            world.metadata::image, new Peers(BrokerInfo.RAFT, new Loopback(), world.metadata::image));
    private final HangingOffsets hanging =
            new HangingOffsets(GroupBroker.coordinators(world, () -> true), known, nanos::get);

    private Supplier<CompletableFuture<ListTransactions.Result>> listing = () -> world.send(new ListTransactions());
    private ProducerIdentity producer = new ProducerIdentity(0, (short) 0);

    @BeforeEach
    void aTransactionWithAnOffsetIsOpen() {
        world.createTopic("t", 1);
        ask(new FindTransactionCoordinator(ID));
        ask(new FindCoordinator(GROUP));
        init();
        ask(new CommitOffsets(GROUP, Optional.empty(), Map.of(INPUT, CommittedOffset.of(5))));
        ask(new CommitOffsets(
                GROUP,
                Optional.empty(),
                Map.of(INPUT, CommittedOffset.of(1000)),
                Optional.of(new CommitOffsets.InTransaction(new TransactionRef(ID, true), producer))));
        Await.until("all coordinators answer", () -> partitions().isPresent());
    }

    @AfterEach
    void close() {
        world.close();
    }

    @Test
    void coordinatorsNameThePartitionsOfAnOpenTransaction() {
        assertEquals(Optional.of(Set.of(partitionOf(TopicNames.CONSUMER_OFFSETS, GROUP))), partitions());
    }

    @Test
    void aCoordinatorWithoutAMajorityIsNotTakenForOneThatKnowsNothing() {
        coordinator().follow(Optional.empty());
        listing = () -> CompletableFuture.completedFuture(new ListTransactions.Result(List.of(), 0));

        assertEquals(Optional.empty(), partitions());
    }

    @Test
    void usersGetNoListThatLacksACoordinator() {
        coordinator().follow(Optional.empty());

        assertEquals(ErrorCode.NO_LEADER, ((RequestException) Await.failure(listing.get())).code());
    }

    @Test
    void aListFromBetweenTwoTermsOfTheSameLeaderCoversNothing() {
        world.consensus.setReachable(Set.of(BrokerWorld.SELF, OTHER));
        listing = () -> {
            coordinator().follow(Optional.of(OTHER));
            ListTransactions.Result list = Await.result(world.sendAsBroker(new ListTransactions()));
            coordinator().lead();
            return CompletableFuture.completedFuture(list);
        };

        assertEquals(Optional.empty(), partitions());
    }

    @Test
    void theOffsetOfAnOpenTransactionGoesOnWaiting() throws InterruptedException {
        lookTwice();

        assertEquals(Optional.empty(), stableOffset());
    }

    @Test
    void theOffsetOfACommittedTransactionTakesEffectThoughItsMarkerWasLost() throws InterruptedException {
        endAndLoseMarker(true);

        lookTwice();

        assertEquals(Optional.of(1000L), stableOffset());
    }

    @Test
    void theOffsetOfAnAbortedTransactionIsDroppedThoughItsMarkerWasLost() throws InterruptedException {
        endAndLoseMarker(false);

        lookTwice();

        assertEquals(Optional.of(5L), stableOffset());
    }

    @Test
    void theCommitOfALaterTransactionIsNotTakenForThatOfTheOffset() throws InterruptedException {
        endAndLoseMarker(false);
        ask(new JoinTransaction(ID, producer, List.of(INPUT), Optional.empty(), false));
        end(true);

        try (Logged logged = Logged.of(HangingOffsets.class)) {
            lookTwice();
            assertEquals(1, logged.count("dropped offset 1000 for t-0"));
        }

        assertEquals(Optional.of(5L), stableOffset());
    }

    @Test
    void noOffsetIsDroppedWhileACoordinatorIsMissing() throws InterruptedException {
        endAndLoseMarker(true);
        world.consensus.setReachable(Set.of(BrokerWorld.SELF, OTHER));
        coordinator().follow(Optional.of(OTHER));

        lookTwice();

        assertEquals(Optional.empty(), stableOffset());
    }

    private void init() {
        InitProducer.Result result = ask(new InitProducer(
                Optional.of(new InitProducer.Transactional(ID, Duration.ofMinutes(1), Optional.empty()))));
        producer = new ProducerIdentity(result.producerId(), result.producerEpoch());
    }

    private void end(boolean commits) {
        ask(new EndTransaction(ID, producer, commits, false));
        TransactionState ended = commits ? TransactionState.COMMITTED : TransactionState.ABORTED;
        Await.until("it has ended", () -> ask(new DescribeTransaction(ID)).state() == ended);
    }

    /** Leaves the state that earlier versions have left: the partition of the offsets is as it was before the marker. */
    private void endAndLoseMarker(boolean commits) {
        TopicPartition name = partitionOf(TopicNames.CONSUMER_OFFSETS, GROUP);
        FakeGroup offsets = world.group(name.topic(), name.partition());
        Replica replica =
                world.hosted.find(name.topic(), name.partition()).orElseThrow().replica();
        RecordBatch pending = EntryRun.read(replica.log(), replica.commitIndex(), replica.commitIndex(), 1 << 20)
                .batches()
                .iterator()
                .next();
        byte[] bytes = new byte[pending.buffer().remaining()];
        pending.buffer().get(bytes);
        end(commits);
        ask(new CommitOffsets(GROUP, Optional.empty(), Map.of(INPUT, CommittedOffset.of(5))));
        offsets.receive(RecordBatch.at(ByteBuffer.wrap(bytes)));
        offsets.commit();
        assertEquals(Optional.empty(), stableOffset());
    }

    private void lookTwice() throws InterruptedException {
        hanging.check();
        nanos.addAndGet(Duration.ofMinutes(1).toNanos());
        hanging.check();
    }

    private Optional<Long> stableOffset() {
        FetchOffsets.Result found = ask(new FetchOffsets(GROUP, Optional.of(List.of(INPUT)), Optional.empty(), true));
        return Optional.ofNullable(found.offsets().get(INPUT)).map(CommittedOffset::offset);
    }

    private Optional<Set<TopicPartition>> partitions() {
        try {
            return known.of(Set.of(producer.id())).map(all -> all.getOrDefault(producer.id(), Set.of()));
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private TopicPartition partitionOf(String topic, String key) {
        int count = world.metadata.image().topic(topic).orElseThrow().partitionCount();
        return new TopicPartition(topic, CoordinatorPartitioner.partitionFor(key, count));
    }

    private FakeGroup coordinator() {
        return world.group(
                TransactionsState.TOPIC,
                partitionOf(TransactionsState.TOPIC, ID).partition());
    }

    private <R extends Response> R ask(Request<R> request) {
        return Await.value(
                "an answer to " + request,
                () -> world.send(request)
                        .handle((answer, fault) -> Optional.ofNullable(answer))
                        .join());
    }

    /** Brings requests for other brokers to the one that there is. */
    private final class Loopback implements ClientTransport, Requests {

        @Override
        public Requests broker(HostPort address) {
            return this;
        }

        @Override
        @SuppressWarnings("unchecked") // the answer is that of the request
        public <R extends Response> CompletableFuture<R> submit(Request<R> request, RequestContext context) {
            return request instanceof ListTransactions
                    ? (CompletableFuture<R>) listing.get()
                    : world.router.submit(request, context);
        }

        @Override
        public void close() {
            // there is no connection
        }
    }
}
