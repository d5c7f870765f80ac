package io.gokafka.harness.power;

import io.gokafka.tck.consensus.Await;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Writes a plain and a compacted topic, and reads both back. One idempotent producer lives through all cuts and retries for ever. So each record gets an
 * acknowledgement, and any further record in a log is a repeat. Compaction leaves dead bytes between the plain records, which makes the shared log rewrite its files.
 *
 * <p>For one thread.
 */
final class RecordLoad implements AutoCloseable {
    static final String PLAIN = "plain";

    private static final String COMPACTED = "compacted";
    private static final int PLAIN_PARTITIONS = 4;
    private static final int COMPACTED_PARTITIONS = 2;
    private static final int KEYS = 300;
    private static final int RECORDS_PER_STEP = 12;
    private static final int MAX_IN_FLIGHT = 100;
    /** Of each plain partition. A record lives through about ten cuts, and the disks never fill up. */
    private static final int KEPT_RECORDS = 1_500;

    private record InFlight(ExpectedLog log, SentRecord record, Future<RecordMetadata> answer) {}

    private record Target(TopicPartition partition, ExpectedLog log) {}

    private final String bootstrap;
    private final SplittableRandom random;
    private final Findings findings;
    private final KafkaProducer<String, byte[]> producer;
    private final List<Target> plain = targets(PLAIN, PLAIN_PARTITIONS);
    private final List<Target> compacted = targets(COMPACTED, COMPACTED_PARTITIONS);
    private final Queue<InFlight> inFlight = new ArrayDeque<>();
    private long acknowledged;

    RecordLoad(String bootstrap, SplittableRandom random, Findings findings) {
        this.bootstrap = bootstrap;
        this.random = random;
        this.findings = findings;
        Map<String, Object> own = Map.of(
                "acks",
                "all",
                "enable.idempotence",
                true,
                "delivery.timeout.ms",
                Integer.MAX_VALUE,
                "metadata.max.idle.ms",
                Integer.MAX_VALUE,
                "max.block.ms",
                Machines.TIMEOUT.toMillis());
        producer =
                new KafkaProducer<>(Clients.config(bootstrap, own), new StringSerializer(), new ByteArraySerializer());
    }

    private static List<Target> targets(String topic, int partitions) {
        return IntStream.range(0, partitions)
                .mapToObj(index -> new TopicPartition(topic, index))
                .map(partition -> new Target(partition, new ExpectedLog(partition.toString(), topic.equals(COMPACTED))))
                .toList();
    }

    static List<NewTopic> topics() {
        return List.of(
                new NewTopic(PLAIN, Optional.of(PLAIN_PARTITIONS), Optional.empty()),
                new NewTopic(COMPACTED, Optional.of(COMPACTED_PARTITIONS), Optional.empty())
                        .configs(Map.of(
                                "cleanup.policy",
                                "compact",
                                "segment.ms",
                                "1500",
                                "min.cleanable.dirty.ratio",
                                "0.01",
                                "delete.retention.ms",
                                "10000")));
    }

    void connect() {
        topics().forEach(topic -> producer.partitionsFor(topic.name()));
    }

    /** Sends a few records, and does not wait. */
    void step() {
        collectAnswers();
        for (int i = 0; i < RECORDS_PER_STEP && inFlight.size() < MAX_IN_FLIGHT; i++) {
            boolean isCompacted = random.nextBoolean();
            List<Target> targets = isCompacted ? compacted : plain;
            Target target = targets.get(random.nextInt(targets.size()));
            // The high keys are rare, so their last values live through many compactions.
            String key = "key-" + random.nextInt(1 + random.nextInt(KEYS));
            int size = isCompacted && random.nextInt(10) == 0 ? SentRecord.TOMBSTONE : drawSize();
            SentRecord record = new SentRecord(key, random.nextLong(), size);
            TopicPartition to = target.partition();
            inFlight.add(new InFlight(
                    target.log(),
                    record,
                    producer.send(new ProducerRecord<>(to.topic(), to.partition(), key, record.value()))));
        }
    }

    /** Most values share a block of the disk, some span blocks, and a few take the storages' paths for large batches. */
    private int drawSize() {
        int draw = random.nextInt(500);
        if (draw == 0) {
            return random.nextInt(64_000, 400_000);
        }
        return random.nextInt(16, draw < 50 ? 12_000 : 600);
    }

    private void collectAnswers() {
        while (!inFlight.isEmpty() && inFlight.element().answer().isDone()) {
            InFlight sent = inFlight.remove();
            if (sent.answer().state() == Future.State.SUCCESS) {
                sent.log().acknowledge(sent.answer().resultNow().offset(), sent.record(), findings);
                acknowledged++;
            } else {
                findings.add(
                        Findings.Kind.REFUSED_RECORD,
                        sent.answer().exceptionNow().toString());
            }
        }
    }

    /** Waits for the producer's retries, and compares each partition with the acknowledgements. */
    void check() {
        Await.until("the producer's retries are answered", Machines.TIMEOUT, () -> {
            collectAnswers();
            return inFlight.isEmpty();
        });
        Map<String, Object> own = Map.of("auto.offset.reset", "none", "fetch.max.wait.ms", 20);
        try (var consumer = new KafkaConsumer<>(
                Clients.config(bootstrap, own), new StringDeserializer(), new ByteArrayDeserializer())) {
            plain.forEach(target -> target.log().check(readAll(consumer, target.partition()), findings));
            compacted.forEach(target -> target.log().check(readCompacted(consumer, target), findings));
        }
    }

    /** Compaction may remove a value and its tombstone while a reader is between the two. A second read has neither. */
    private static List<ConsumerRecord<String, byte[]>> readCompacted(
            KafkaConsumer<String, byte[]> consumer, Target target) {
        var read = readAll(consumer, target.partition());
        Findings trial = new Findings();
        target.log().check(read, trial);
        return trial.has(Findings.Kind.REVIVED_KEY) ? readAll(consumer, target.partition()) : read;
    }

    private static List<ConsumerRecord<String, byte[]>> readAll(
            KafkaConsumer<String, byte[]> consumer, TopicPartition partition) {
        consumer.assign(List.of(partition));
        consumer.seekToBeginning(List.of(partition));
        long end =
                Objects.requireNonNull(consumer.endOffsets(List.of(partition)).get(partition));
        long began = System.nanoTime();
        List<ConsumerRecord<String, byte[]>> read = new ArrayList<>();
        while (consumer.position(partition) < end) {
            if (System.nanoTime() - began > Machines.TIMEOUT.toNanos()) {
                throw new IllegalStateException(
                        partition + " cannot be read from offset " + consumer.position(partition) + " to " + end);
            }
            consumer.poll(Duration.ofMillis(200)).forEach(read::add);
        }
        return read;
    }

    /** Returns the old records that the caller must delete before the next check. */
    Map<TopicPartition, RecordsToDelete> releaseOldRecords() {
        Map<TopicPartition, RecordsToDelete> old = new HashMap<>();
        plain.forEach(target -> old.put(
                target.partition(), RecordsToDelete.beforeOffset(target.log().keepLast(KEPT_RECORDS))));
        return old;
    }

    long acknowledged() {
        return acknowledged;
    }

    long compactedRecords() {
        return compacted.stream()
                .mapToLong(target -> target.log().compactedRecords())
                .sum();
    }

    String summary() {
        return acknowledged + " records acknowledged, " + compactedRecords() + " removed by compaction";
    }

    @Override
    public void close() {
        producer.close(Duration.ZERO);
    }
}
