package io.gokafka.benchmarks.links;

import io.gokafka.benchmarks.peer.Node;
import io.gokafka.benchmarks.peer.Peer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Measures copies from Kafka into gokafka, and prints the figures. */
final class Copies implements AutoCloseable {
    private static final int PARTITIONS = 12;
    private static final int PROMOTED_PARTITIONS = 100;
    private static final int RECORD_BYTES = 1024;
    private static final int STEADY_RECORDS = 10_000;
    private static final Duration STALL = Duration.ofMinutes(2);

    private record Copy(double seconds, long residentBytes) {}

    private final Peer kafka;
    private final Peer gokafka;
    private final Path image;
    private final Path folder;
    private final Admin target;
    private final KafkaProducer<byte[], byte[]> producer;
    private final Random random = new Random(1);

    Copies(Peer kafka, Peer gokafka, Path image, Path folder) {
        this.kafka = kafka;
        this.gokafka = gokafka;
        this.image = image;
        this.folder = folder;
        this.target = Admin.create(gokafka.client());
        Map<String, Object> settings = kafka.client();
        settings.put("batch.size", 128 << 10);
        this.producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
    }

    void measure(int mebibytes) throws IOException, InterruptedException, ExecutionException {
        long records = ((long) mebibytes << 20) / RECORD_BYTES;
        fill("bulk", PARTITIONS, records);
        long created = System.nanoTime();
        links("create", "bulk", "--from", kafka.bootstrap(), "--topics", "bulk");
        long memory = awaitCopy("bulk", PARTITIONS, records).residentBytes();
        // The link copies before its command returns, so its time includes the whole command.
        double link = report("link", mebibytes, new Copy((System.nanoTime() - created) / 1e9, memory));
        Process mirrorMaker = startMirrorMaker();
        try {
            double mirrored = report("MirrorMaker 2", mebibytes, awaitCopy("kafka.bulk", PARTITIONS, records));
            System.out.printf("the link is %.1f times as fast%n", mirrored / link);
        } finally {
            mirrorMaker.destroyForcibly().waitFor();
        }
        followSteadyProducer();

        fill("many", PROMOTED_PARTITIONS, PROMOTED_PARTITIONS);
        links("create", "many", "--from", kafka.bootstrap(), "--topics", "many");
        var _ = awaitCopy("many", PROMOTED_PARTITIONS, PROMOTED_PARTITIONS);
        long start = System.nanoTime();
        links("promote", "many", "--topics", "many");
        System.out.printf(
                "promotion of %d partitions: %.1f s%n", PROMOTED_PARTITIONS, (System.nanoTime() - start) / 1e9);
    }

    private void fill(String topic, int partitions, long records) throws InterruptedException, ExecutionException {
        try (Admin admin = Admin.create(kafka.client())) {
            admin.createTopics(List.of(new NewTopic(topic, partitions, (short) 1)))
                    .all()
                    .get();
        }
        for (long i = 0; i < records; i++) {
            Future<RecordMetadata> sent = send(topic, (int) (i % partitions));
            if (i < partitions) {
                // A new partition of Kafka can refuse the first batch and accept the second. The first is then lost.
                sent.get();
            }
        }
        producer.flush();
    }

    private Future<RecordMetadata> send(String topic, int partition) {
        byte[] value = new byte[RECORD_BYTES];
        random.nextBytes(value);
        return producer.send(new ProducerRecord<>(topic, partition, null, value));
    }

    /** Seconds from the last look that found no record until all records are there. So the start of MirrorMaker's JVM does not count. */
    private Copy awaitCopy(String topic, int partitions, long records) throws IOException, InterruptedException {
        long start = System.nanoTime();
        long movedAt = start;
        long memory = 0;
        for (long copied = 0; copied < records; ) {
            Thread.sleep(100);
            long now = System.nanoTime();
            long found = count(topic, partitions);
            start = found == 0 ? now : start;
            movedAt = found > copied ? now : movedAt;
            copied = found;
            if (now - movedAt > STALL.toNanos()) {
                throw new IOException(
                        "the copy " + topic + " stands still at " + copied + " records; the logs are in " + folder);
            }
            for (Node node : gokafka.nodes()) {
                memory = Math.max(memory, node.residentBytes());
            }
        }
        return new Copy((System.nanoTime() - start) / 1e9, memory);
    }

    private static double report(String who, int mebibytes, Copy copy) {
        System.out.printf(
                "%s: %.1f s, %.0f MiB/s; the largest broker has %d MiB resident%n",
                who, copy.seconds(), mebibytes / copy.seconds(), copy.residentBytes() >> 20);
        return copy.seconds();
    }

    private long count(String topic, int partitions) throws InterruptedException {
        Map<TopicPartition, OffsetSpec> ends = new HashMap<>();
        for (int partition = 0; partition < partitions; partition++) {
            ends.put(new TopicPartition(topic, partition), OffsetSpec.latest());
        }
        try {
            return !target.listTopics().names().get().contains(topic)
                    ? 0
                    : target.listOffsets(ends).all().get().values().stream()
                            .mapToLong(end -> end.offset())
                            .sum();
        } catch (ExecutionException _) {
            return 0; // the topic is being created
        }
    }

    /** About 1,000 records a second; the delay is from a record's creation until a consumer of the copy has it. */
    private void followSteadyProducer() throws IOException, InterruptedException {
        List<Long> delays = new ArrayList<>();
        try (KafkaConsumer<byte[], byte[]> consumer =
                new KafkaConsumer<>(gokafka.client(), new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(consumer.partitionsFor("bulk").stream()
                    .map(each -> new TopicPartition("bulk", each.partition()))
                    .toList());
            consumer.endOffsets(consumer.assignment()).forEach(consumer::seek);
            long deadline = System.nanoTime() + STALL.toNanos();
            for (int sent = 0; delays.size() < STEADY_RECORDS; sent++) {
                if (sent < STEADY_RECORDS) {
                    var _ = send("bulk", sent % PARTITIONS);
                } else if (System.nanoTime() - deadline > 0) {
                    throw new IOException("the link does not follow the producer; the logs are in " + folder);
                }
                Thread.sleep(1);
                consumer.poll(Duration.ZERO)
                        .forEach(record -> delays.add(System.currentTimeMillis() - record.timestamp()));
            }
        }
        delays.sort(null);
        System.out.printf(
                "behind a steady producer: median %d ms, at most %d ms%n",
                delays.get(delays.size() / 2), delays.getLast());
    }

    /** With a task for each core and large batches, which is faster than its defaults. */
    private Process startMirrorMaker() throws IOException {
        String settings = """
                clusters=kafka,gokafka
                kafka.bootstrap.servers=%s
                gokafka.bootstrap.servers=%s
                kafka->gokafka.enabled=true
                kafka->gokafka.topics=bulk
                gokafka->kafka.emit.heartbeats.enabled=false
                emit.heartbeats.enabled=false
                emit.checkpoints.enabled=false
                sync.topic.acls.enabled=false
                tasks.max=%d
                gokafka.producer.batch.size=131072
                replication.factor=%d
                offset-syncs.topic.replication.factor=1
                offset.storage.partitions=1
                offset.storage.replication.factor=1
                status.storage.replication.factor=1
                config.storage.replication.factor=1
                """.formatted(
                        kafka.bootstrap(),
                        gokafka.bootstrap(),
                        Runtime.getRuntime().availableProcessors(),
                        gokafka.replicationFactor());
        return new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx1g",
                        "-cp",
                        System.getProperty("gokafka.mirror-maker") + "/*",
                        "org.apache.kafka.connect.mirror.MirrorMaker",
                        Files.writeString(folder.resolve("mm2.properties"), settings)
                                .toString(),
                        "--clusters",
                        "gokafka")
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("mm2.log").toFile())
                .start();
    }

    private void links(String... args) throws IOException, InterruptedException {
        List<String> command =
                new ArrayList<>(List.of(image.resolve("bin/gokafka").toString(), "links"));
        command.addAll(List.of(args));
        Path log = folder.resolve("links.log");
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
        builder.environment().put("GOKAFKA_BOOTSTRAP_SERVER", gokafka.grpcAddress());
        if (builder.start().waitFor() != 0) {
            throw new IOException(command + " failed: " + Files.readString(log));
        }
    }

    @Override
    public void close() {
        producer.close(Duration.ZERO);
        target.close(Duration.ZERO);
    }
}
