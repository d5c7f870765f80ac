package io.gokafka.broker.feature.share;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.record.Record;
import io.gokafka.api.record.RecordBatches;
import io.gokafka.api.request.AcknowledgeType;
import io.gokafka.api.request.Acknowledgement;
import io.gokafka.api.request.AlterGroupConfig;
import io.gokafka.api.request.AlterShareOffsets;
import io.gokafka.api.request.AlterTopicConfig;
import io.gokafka.api.request.DescribeShareOffsets;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.FindCoordinator;
import io.gokafka.api.request.PartitionAcknowledgements;
import io.gokafka.api.request.QueueFigures;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Response;
import io.gokafka.api.request.ShareAcknowledge;
import io.gokafka.api.request.ShareFetch;
import io.gokafka.api.request.ShareFetch.Acquired;
import io.gokafka.api.request.SharedPartition;
import io.gokafka.broker.coordinator.CoordinatorClock;
import io.gokafka.broker.fake.BrokerWorld;
import io.gokafka.broker.fake.TestBatches;
import io.gokafka.broker.feature.group.GroupFeature;
import io.gokafka.broker.feature.transaction.TransactionFeature;
import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.broker.thread.Worker;
import io.gokafka.tck.consensus.Await;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** A broker's queues from their requests to their logs. The tests decide when consensus commits, and who leads. */
abstract class QueueFixture {
    static final String GROUP = "workers";
    static final String TOPIC = "jobs";
    static final SharedPartition PARTITION = new SharedPartition(TOPIC, 0);
    static final Duration LONG = Duration.ofSeconds(50);

    final BrokerWorld world = new BrokerWorld(nanos -> {
        CoordinatorClock clock = new CoordinatorClock(InstantSource.system(), nanos);
        return List.of(new TransactionFeature(clock), new GroupFeature(clock), new ShareFeature(clock));
    });
    final List<Worker> jobs =
            world.jobs.stream().filter(job -> job.name().startsWith("share-")).toList();
    final Member ann = new Member("ann");
    final Member bob = new Member("bob");

    @BeforeEach
    void start() {
        jobs.forEach(Worker::begin);
        Await.result(world.metadata.raiseLevel(
                FeatureLevel.NEWEST, world.metadata.image().brokers()));
        world.createTopic(TOPIC, 1);
        retry(new FindCoordinator(GROUP));
        retry(new AlterShareOffsets(GROUP, Map.of()));
        configure("share.auto.offset.reset", "earliest");
    }

    @AfterEach
    void close() {
        jobs.forEach(Worker::close);
        world.close();
    }

    void produce(String... values) {
        world.produce(TOPIC, 0, TestBatches.plain(values));
    }

    /** This broker leads the partition again in a new term, and has to load the queue from its stored state. */
    void changeLeader() {
        world.group(TOPIC, 0).follow(Optional.empty());
        world.group(TOPIC, 0).lead();
    }

    QueueFigures stats() {
        return ask(new DescribeShareOffsets(GROUP, Optional.empty()))
                .partitions()
                .getFirst();
    }

    void configure(String name, String value) {
        ask(new AlterGroupConfig(GROUP, List.of(set(name, value)), false, false));
    }

    static AlterTopicConfig.Change set(String name, String value) {
        return new AlterTopicConfig.Change(name, AlterTopicConfig.Operation.SET, Optional.of(value));
    }

    <R extends Response> R ask(Request<R> request) {
        return Await.result(world.send(request));
    }

    private void retry(Request<?> request) {
        Await.until(
                request + " is answered", () -> Await.result(world.send(request).handle((_, fault) -> fault == null)));
    }

    void assertRefused(ErrorCode code, Request<?> request) {
        assertEquals(code, ((RequestException) Await.failure(world.send(request))).code());
    }

    /** The acquired records as {@code value#deliveryCount}. */
    static List<String> texts(ShareFetch.Result result) {
        List<String> texts = new ArrayList<>();
        for (ShareFetch.PartitionResult partition : result.partitions()) {
            assertEquals(Optional.empty(), partition.failure());
            Map<Long, Record> records = new HashMap<>();
            RecordBatches.in(partition.records().toBuffer())
                    .forEach(batch -> batch.records().forEach(r -> records.put(r.offset(), r)));
            partition.records().close();
            for (Acquired range : partition.acquired()) {
                LongStream.rangeClosed(range.firstOffset(), range.lastOffset())
                        .forEach(offset -> texts.add(
                                Objects.requireNonNull(records.get(offset)).valueText() + "#" + range.deliveryCount()));
            }
        }
        return texts;
    }

    /** A share session. Only its first fetch names the partitions. Acknowledgements are for the first partition. */
    final class Member {
        private final String id;
        private final List<SharedPartition> partitions;
        private ShareFetch.AcquireMode mode = ShareFetch.AcquireMode.RECORD_LIMIT;
        private int epoch;

        Member(String id) {
            this(id, PARTITION);
        }

        Member(String id, SharedPartition partition) {
            this(id, List.of(partition));
        }

        Member(String id, List<SharedPartition> partitions) {
            this.id = id;
            this.partitions = partitions;
        }

        Member using(ShareFetch.AcquireMode chosen) {
            mode = chosen;
            return this;
        }

        CompletableFuture<ShareFetch.Result> fetch(int records, Duration wait) {
            List<PartitionAcknowledgements> added = epoch == 0
                    ? partitions.stream()
                            .map(each -> new PartitionAcknowledgements(each, List.of()))
                            .toList()
                    : List.of();
            return world.send(new ShareFetch(GROUP, id, epoch++, added, List.of(), wait, 1 << 20, records, mode));
        }

        List<String> receive(int records) {
            return texts(Await.result(fetch(records, Duration.ZERO)));
        }

        CompletableFuture<ShareAcknowledge.Result> send(long first, AcknowledgeType... types) {
            Acknowledgement given = new Acknowledgement(first, first + types.length - 1, List.of(types));
            return world.send(new ShareAcknowledge(
                    GROUP, id, epoch++, List.of(new PartitionAcknowledgements(partitions.getFirst(), List.of(given)))));
        }

        void giveBack(long offset) {
            Acknowledgement unseen = new Acknowledgement(offset, offset, List.of(), true);
            ask(new ShareAcknowledge(
                    GROUP,
                    id,
                    epoch++,
                    List.of(new PartitionAcknowledgements(partitions.getFirst(), List.of(unseen)))));
        }

        Optional<ErrorCode> acknowledge(long first, AcknowledgeType... types) {
            return Await.result(send(first, types))
                    .partitions()
                    .getFirst()
                    .failure()
                    .map(Failure::code);
        }
    }
}
