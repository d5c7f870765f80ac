package io.gokafka.broker.feature.transaction;

import io.gokafka.api.BrokerId;
import io.gokafka.api.LogId;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.EndTransaction;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.InitProducer;
import io.gokafka.api.request.JoinTransaction;
import io.gokafka.api.request.ProducerIdentity;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.storage.LogConfig;
import io.gokafka.broker.coordinator.CoordinatorClock;
import io.gokafka.broker.fake.FakeConsensus;
import io.gokafka.broker.fake.FakeGroup;
import io.gokafka.broker.fake.MemoryDisk;
import io.gokafka.broker.partition.replica.Replica;
import io.gokafka.broker.state.ReplayLog;
import io.gokafka.broker.state.StateMachine;
import io.gokafka.tck.consensus.Await;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/** A coordinator on a real log, with partitions and a clock that a test moves. */
final class CoordinatorWorld implements AutoCloseable {
    static final String ID = "payments";
    static final TopicPartition FIRST = new TopicPartition("t", 0);
    static final TopicPartition SECOND = new TopicPartition("t", 1);

    private static final LogId LOG = new LogId("transactions");
    private static final BrokerId SELF = new BrokerId("self");
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    final TestTopics topics = new TestTopics("t", "u");
    final ScriptedPartitions partitions = new ScriptedPartitions();
    final AtomicLong nextProducerId = new AtomicLong(100);
    final TransactionCoordinator coordinator;
    final FakeGroup group;
    volatile Duration wallBehind = Duration.ZERO;

    private final AtomicLong ahead = new AtomicLong();
    private final Replica replica = Replica.create(LOG, new MemoryDisk().open().open(LOG, LogConfig.DEFAULT));
    private final StateMachine<TransactionsState> machine;

    CoordinatorWorld() {
        this(new TransactionSettings(Duration.ofMinutes(15), Duration.ofDays(7), 3));
    }

    private CoordinatorWorld(TransactionSettings settings) {
        CoordinatorClock clock = new CoordinatorClock(
                () -> Instant.now().plusNanos(ahead.get()).minus(wallBehind), () -> System.nanoTime() + ahead.get());
        machine = StateMachine.start(
                new TransactionsState(),
                new ReplayLog(replica),
                clock.wall(),
                "test-transactions",
                (state, index) -> {});
        coordinator = new TransactionCoordinator(
                machine,
                new TransactionServices(settings, topics, clock, new MarkerSender(partitions), _ -> false),
                () -> replica.isLeader() ? replica.role().term() : 0);
        replica.addListener(machine);
        FakeConsensus consensus = new FakeConsensus(SELF, true);
        replica.open(consensus, List.of(SELF), () -> true, () -> 0);
        group = consensus.group(LOG);
        awaitReady();
    }

    /** Asks on the state's thread, behind the changes of role: another thread may still see the readiness of the last term. */
    void awaitReady() {
        Await.until(
                "the coordinator is ready", () -> Await.result(machine.readUnconfirmed(_ -> machine.isLeaderReady())));
    }

    /** How many changes were made. */
    long logSize() {
        return replica.log().bounds().lastIndex();
    }

    /** Lets time pass, and the coordinator look after its producers. */
    void pass(Duration time) {
        tick(); // it notes what is open
        ahead.addAndGet(time.toNanos());
        tick();
    }

    void tick() {
        Await.result(coordinator.tick());
    }

    CompletableFuture<Long> newId() {
        return CompletableFuture.completedFuture(nextProducerId.getAndIncrement());
    }

    CompletableFuture<ProducerIdentity> asksForIdentity(String id, Optional<ProducerIdentity> current) {
        return coordinator
                .init(new InitProducer.Transactional(id, TIMEOUT, current), RequestContext.LOCAL, this::newId)
                .thenApply(r -> new ProducerIdentity(r.producerId(), r.producerEpoch()));
    }

    ProducerIdentity init() {
        return Await.result(asksForIdentity(ID, Optional.empty()));
    }

    CompletableFuture<JoinTransaction.Result> joins(ProducerIdentity producer, TopicPartition... joining) {
        return coordinator.join(new JoinTransaction(ID, producer, List.of(joining), Optional.empty(), false));
    }

    /** Has partitions join; the answer is the transaction's number. */
    long join(ProducerIdentity producer, TopicPartition... joining) {
        return Await.result(joins(producer, joining)).number();
    }

    CompletableFuture<JoinTransaction.Result> verifies(ProducerIdentity producer, TopicPartition partition) {
        return coordinator.join(new JoinTransaction(ID, producer, List.of(partition), Optional.empty(), true));
    }

    CompletableFuture<ProducerIdentity> ends(ProducerIdentity producer, boolean commits, boolean renews) {
        return coordinator
                .end(new EndTransaction(ID, producer, commits, renews), this::newId)
                .thenApply(EndTransaction.Result::producer);
    }

    static ErrorCode refusal(CompletableFuture<?> answer) {
        return ((RequestException) Await.failure(answer)).code();
    }

    @Override
    public void close() {
        machine.close();
        replica.close();
    }
}
