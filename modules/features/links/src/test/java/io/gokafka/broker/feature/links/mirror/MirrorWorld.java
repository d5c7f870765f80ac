package io.gokafka.broker.feature.links.mirror;

import io.gokafka.api.HostPort;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.Isolation;
import io.gokafka.api.request.LinkScope;
import io.gokafka.broker.coordinator.CoordinatorClock;
import io.gokafka.broker.fake.BrokerWorld;
import io.gokafka.broker.fake.FakeFreeSpace;
import io.gokafka.broker.fake.MemoryDisk;
import io.gokafka.broker.fake.TestBatches;
import io.gokafka.broker.feature.links.metadata.LinkRecord.LinkSet;
import io.gokafka.broker.feature.links.metadata.LinkSource;
import io.gokafka.broker.feature.transaction.TransactionFeature;
import io.gokafka.broker.metadata.ClusterRecord.CopySet;
import io.gokafka.broker.metadata.CopyState;
import io.gokafka.broker.partition.Partition;
import io.gokafka.broker.partition.read.PartitionReader;
import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.broker.thread.Worker;
import io.gokafka.tck.consensus.Await;
import io.gokafka.tck.source.InMemorySource;
import io.gokafka.tck.storage.Batches;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/** One broker on fakes, with a link that copies the topic {@code t} from a source in memory. */
final class MirrorWorld implements AutoCloseable {
    static final TopicPartition FIRST = new TopicPartition("t", 0);
    private static final UUID LINK = new UUID(0, 1);

    final InMemorySource source = new InMemorySource();
    final FakeFreeSpace freeSpace = new FakeFreeSpace();
    final BrokerWorld broker = new BrokerWorld(
            new MemoryDisk().open(), freeSpace, _ -> List.of(new TransactionFeature(CoordinatorClock.system())));
    final FetchMemory memory = new FetchMemory(1 << 20);
    private final AtomicLong millis = new AtomicLong(TestBatches.TIME);
    private final MirrorManager copiers = new MirrorManager(
            broker.metadata,
            broker.hosted,
            new MirrorServices(
                    _ -> source.connect(),
                    _ -> RecordGate.OPEN,
                    memory,
                    () -> Instant.ofEpochMilli(millis.get()),
                    System::nanoTime));
    private Worker job = copiers.job();
    private final UUID topic;

    /** The link is paused at first. */
    MirrorWorld(int partitions, Map<String, String> settings) {
        source.createTopic("t", partitions, settings);
        Await.result(broker.metadata.raiseLevel(
                FeatureLevel.NEWEST, broker.metadata.image().brokers()));
        setLink(true, 0);
        CreateTopic request = new CreateTopic("t", partitions, 1, settings, false);
        topic = Await.result(broker.metadata.createCopy(request, LINK, Optional.of(source.topicId("t"))))
                .id();
        job.begin();
        Await.until("all partitions are led", () -> copiers.progress(LINK).size() == partitions);
    }

    void setLink(boolean isPaused, long bytesPerSecond) {
        LinkSource from = new LinkSource("memory", List.of(new HostPort("127.0.0.1", 1)), Map.of(), "in-memory");
        LinkSet link = new LinkSet(
                LINK,
                "old",
                from,
                new LinkScope(List.of("*"), List.of(), List.of(), false, false, 0, false, false),
                isPaused,
                bytesPerSecond);
        Await.result(broker.metadata.change(_ -> List.of(link)));
    }

    void run() {
        setLink(false, 0);
    }

    /** Changes the source while nothing is copied. The copiers then start from the logs alone, as on a new leader. */
    void whileDown(Runnable change) {
        job.close();
        change.run();
        job = copiers.job();
        job.begin();
    }

    void setCopy(CopyState state, int resumes, Map<Integer, Long> acceptedGaps) {
        Await.result(broker.metadata.change(image -> {
            CopySet old = image.copies().find(topic).orElseThrow();
            return List.of(new CopySet(topic, "t", LINK, old.sourceTopic(), state, resumes, acceptedGaps, ""));
        }));
    }

    void pass(Duration time) {
        millis.addAndGet(time.toMillis());
    }

    void append(RecordBatch... batches) {
        Arrays.stream(batches).forEach(batch -> source.append(FIRST, batch));
    }

    Partition partition() {
        return (Partition) broker.hosted.find("t", 0).orElseThrow();
    }

    MirrorProgress progress(int partition) {
        return copiers.progress(LINK).get(partition);
    }

    MirrorProgress await(String what, Predicate<MirrorProgress> wanted) {
        return Await.value(what, () -> Optional.of(progress(0)).filter(wanted));
    }

    MirrorProgress awaitEnd() {
        long end = source.end(FIRST);
        return await(
                "the copy ends at " + end,
                now -> now.endOffset() == end && now.source().isPresent());
    }

    MirrorStop awaitStop() {
        return await("the copy stops", now -> now.stop().isPresent()).stop().orElseThrow();
    }

    MirrorComparison verify() throws InterruptedException {
        MirrorComparison step = copiers.verify(topic, 0, 0);
        while (!step.isDone()) {
            step = copiers.verify(topic, 0, step.nextOffset());
        }
        return step;
    }

    /** Each record that clients see here, as {@code offset:value}. */
    List<String> records() {
        List<String> records = new ArrayList<>();
        PartitionReader reader = partition().reader();
        long start = reader.logStartOffset();
        for (long offset = start; offset < reader.highWatermark(); ) {
            for (RecordBatch batch : Batches.in(partition().fetch(offset, 1 << 20, Isolation.READ_UNCOMMITTED))) {
                batch.records().stream()
                        .filter(record -> !batch.isControl() && record.offset() >= start)
                        .forEach(record -> records.add(record.offset() + ":" + record.valueText()));
                offset = batch.nextOffset();
            }
        }
        return records;
    }

    @Override
    public void close() {
        job.close();
        broker.close();
    }
}
