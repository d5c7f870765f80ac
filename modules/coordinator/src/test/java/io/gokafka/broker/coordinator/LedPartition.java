package io.gokafka.broker.coordinator;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.gokafka.api.BrokerId;
import io.gokafka.api.LogId;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.storage.LogConfig;
import io.gokafka.broker.fake.FakeConsensus;
import io.gokafka.broker.fake.FakeGroup;
import io.gokafka.broker.fake.MemoryDisk;
import io.gokafka.tck.consensus.Await;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** One partition of {@link Counters} that this broker leads, on a Raft group that the test controls. */
final class LedPartition implements AutoCloseable {
    static final TopicPartition NAME = new TopicPartition(Counters.TOPIC, 0);
    static final LogId LOG = new LogId("counters");

    private static final BrokerId SELF = new BrokerId("self");

    final CoordinatorPartition<Counters> partition;
    final Counters counters;
    final FakeGroup raft;

    LedPartition(MemoryDisk disk) {
        partition = CoordinatorPartition.open(Counters.TYPE, NAME, LOG, disk.open(), LogConfig.DEFAULT);
        counters = partition.coordinator();
        FakeConsensus consensus = new FakeConsensus(SELF, true);
        partition.replica().open(consensus, List.of(SELF), () -> true, () -> 0);
        raft = consensus.group(LOG);
        Await.until("the leader is ready", counters.context.operations()::isLeaderReady);
    }

    /** Waits until the state's thread has done all that was asked of it before. */
    void awaitStateThread() {
        Await.result(counters.context.operations().readUnconfirmed(_ -> true));
    }

    static ErrorCode code(CompletableFuture<?> failing) {
        return assertInstanceOf(RequestException.class, Await.failure(failing)).code();
    }

    @Override
    public void close() {
        partition.close();
    }
}
