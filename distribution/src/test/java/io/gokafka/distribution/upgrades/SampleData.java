package io.gokafka.distribution.upgrades;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.request.SchemaDefinition;
import io.gokafka.api.request.SchemaVersion;
import io.gokafka.client.GokafkaClient;
import io.gokafka.distribution.BrokerNode;
import io.gokafka.distribution.TestCluster;
import io.gokafka.distribution.fixture.Kafka;
import io.gokafka.distribution.fixture.KafkaCluster;
import io.gokafka.distribution.fixture.Queue;
import io.gokafka.distribution.fixture.Reading;
import io.gokafka.tck.consensus.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.TopicPartition;

/**
 * A little of each kind of state that a feature level has. One version writes the state and another checks it. This class wrote the
 * stored samples, so what it writes for a released level must not change.
 *
 * @param cluster must allow logins from level {@link #USERS} on, and have {@link SampleBackup#settings} and {@link SampleTeam#settings}
 * @param name begins the names of all topics, groups, users and subjects
 * @param source the cluster that a link copies from; empty when the consensus cannot keep offsets, and so has no links and no restores
 */
record SampleData(TestCluster cluster, String name, int level, Optional<TestCluster> source) {
    static final int TRANSACTIONS = 4;
    static final int USERS = 5;
    static final int LINKS = 9;
    private static final int SCHEMAS = 10;
    private static final int QUEUES = 11;

    private static final List<String> CODECS = List.of("none", "gzip", "snappy", "lz4", "zstd");
    private static final long TIMESTAMP = 1_700_000_000_000L;
    private static final Map<String, String> KEPT = Map.of("retention.ms", "-1");

    void write() throws Exception {
        for (SamplePart part : parts()) {
            part.write();
        }
    }

    void check() throws Exception {
        for (SamplePart part : parts()) {
            part.check();
        }
    }

    /** Goes on with each kind of work. {@link #check} fails afterwards. */
    void resume() throws Exception {
        for (SamplePart part : parts()) {
            part.resume();
        }
    }

    private List<SamplePart> parts() {
        SortedMap<Integer, SamplePart> byLevel = new TreeMap<>(Map.of(
                0,
                new Log(),
                TRANSACTIONS,
                new Ledger(),
                USERS,
                new SampleUser(cluster, name),
                SCHEMAS,
                new Subject(),
                QUEUES,
                new Jobs()));
        byLevel.put(SampleSettings.LEVEL, new SampleSettings(cluster, name + "-settings"));
        byLevel.put(SampleSchemaMetadata.LEVEL, new SampleSchemaMetadata(cluster, name + "-owned"));
        byLevel.put(SampleBackup.LEVEL, new SampleBackup(cluster, name + "-saved", source.isPresent()));
        byLevel.put(SampleTiering.LEVEL, new SampleTiering(cluster, name + "-tiered"));
        byLevel.put(SampleSchedule.LEVEL, new SampleSchedule(cluster, name + "-mails"));
        source.ifPresent(from -> byLevel.put(LINKS, new Copy(from)));
        List<SamplePart> parts = new ArrayList<>(byLevel.headMap(level + 1).values());
        if (level >= SampleTeam.LEVEL) {
            parts.add(new SampleTeam(cluster, name + "-team"));
            parts.add(new SampleOrderedQueue(cluster, name + "-ordered"));
        }
        if (level >= SampleRestoredOffset.LEVEL) {
            parts.add(new SampleRestoredOffset(cluster, name + "-replaced"));
        }
        if (level >= SampleUsedOffsets.LEVEL) {
            parts.add(new SampleUsedOffsets(cluster, name + "-used"));
            parts.add(new SampleIdempotencyKeys(cluster, name + "-keyed"));
            parts.add(new SampleDeletedUser(cluster, name + "-former"));
            parts.add(new SampleReceipt(cluster, name + "-received"));
        }
        return parts;
    }

    private Kafka kafka() {
        return Kafka.of(cluster);
    }

    static void create(TestCluster where, String topic, Map<String, String> configs) {
        try (Admin admin = Kafka.of(where).admin()) {
            long running = where.nodes().stream().filter(BrokerNode::isRunning).count();
            NewTopic wanted = new NewTopic(topic, 1, (short) running).configs(configs);
            Kafka.get(admin.createTopics(List.of(wanted)).all());
            Kafka.awaitLeaders(admin, topic, 1);
        }
    }

    private List<String> values(String topic) {
        return Reading.values(Reading.all(kafka(), topic, 0));
    }

    private Map<TopicPartition, OffsetAndMetadata> committed(String group) {
        try (Admin admin = kafka().admin()) {
            return Kafka.get(admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata());
        }
    }

    /** A batch of each codec after a deleted record, a topic's setting, and a group's offset. */
    private final class Log implements SamplePart {
        private final String topic = name + "-log";
        private final TopicPartition partition = new TopicPartition(topic, 0);
        private final Map<TopicPartition, OffsetAndMetadata> offsets =
                Map.of(partition, new OffsetAndMetadata(3, "note"));

        @Override
        public void write() {
            create(cluster, topic, KEPT);
            kafka().fill(topic, 0, 1);
            for (String codec : CODECS) {
                try (var producer = kafka().producer("compression.type", codec)) {
                    // Large enough for RocksDB's blob files.
                    var record = new ProducerRecord<>(topic, 0, TIMESTAMP, codec, codec.repeat(1000));
                    record.headers().add(codec, new byte[] {1});
                    Kafka.get(producer.send(record));
                }
            }
            try (Admin admin = kafka().admin();
                    var consumer = kafka().consumer("group.id", topic)) {
                Kafka.get(admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(1)))
                        .all());
                consumer.commitSync(offsets);
            }
        }

        @Override
        public void check() {
            var records = Reading.all(kafka(), topic, 0);
            assertEquals(CODECS, records.stream().map(ConsumerRecord::key).toList());
            Reading.assertContiguous(1, records);
            for (var record : records) {
                assertEquals(record.key().repeat(1000), record.value());
                assertEquals(TIMESTAMP, record.timestamp());
                assertArrayEquals(
                        new byte[] {1},
                        record.headers().lastHeader(record.key()).value());
            }
            assertEquals(offsets, committed(topic));
            try (GokafkaClient client = cluster.connect()) {
                assertEquals(KEPT, client.topics().describe(topic).configs());
            }
        }

        @Override
        public void resume() {
            kafka().fill(topic, 0, 1);
            try (var consumer = kafka().consumer("group.id", topic, "group.protocol", "consumer")) {
                consumer.subscribe(List.of(topic));
                Reading.assertContiguous(3, Reading.poll(consumer, 4));
            }
        }
    }

    /** A committed transaction with an offset, an aborted transaction, and an open transaction. */
    private final class Ledger implements SamplePart {
        private final String topic = name + "-ledger";
        private final Map<TopicPartition, OffsetAndMetadata> offsets =
                Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(1));

        @Override
        public void write() {
            create(cluster, topic, KEPT);
            var producer = kafka().producer("transactional.id", topic);
            try (var consumer = kafka().consumer("group.id", topic)) {
                producer.initTransactions();
                begin(producer, "aborted");
                producer.abortTransaction();
                begin(producer, "committed");
                producer.sendOffsetsToTransaction(offsets, consumer.groupMetadata());
                producer.commitTransaction();
                begin(producer, "open");
            } finally {
                producer.close(Duration.ZERO); // an orderly close would abort the open transaction
            }
        }

        private void begin(KafkaProducer<String, String> producer, String value) {
            producer.beginTransaction();
            Kafka.get(producer.send(new ProducerRecord<>(topic, value)));
        }

        @Override
        public void check() {
            assertEquals(List.of("aborted", "committed", "open"), values(topic));
            assertEquals(offsets, committed(topic));
        }

        @Override
        public void resume() {
            try (var producer = kafka().producer("transactional.id", topic)) {
                producer.initTransactions();
                begin(producer, "later");
                producer.commitTransaction();
            }
            assertEquals(List.of("committed", "later"), Reading.values(Reading.committed(kafka(), topic, 0)));
        }
    }

    /** A paused link with a copy. */
    private final class Copy implements SamplePart {
        private final String topic = name + "-copy";
        private final TestCluster from;

        Copy(TestCluster from) {
            this.from = from;
        }

        @Override
        public void write() throws Exception {
            create(from, topic, KEPT);
            Kafka.of(from).fill(topic, 0, 3);
            cluster.run("links", "create", name, "--from", KafkaCluster.bootstrap(from), "--topics", topic);
            Await.until(
                    "the link has copied",
                    Kafka.TIMEOUT,
                    () -> cluster.attempt("consume", topic).out().equals("0\n1\n2\n"));
            cluster.run("links", "pause", name); // a stored link must not call an address that another test has by then
        }

        @Override
        public void check() {
            assertEquals(Reading.numbers(0, 3), values(topic));
            assertThrows(InvalidRecordException.class, () -> kafka().fill(topic, 0, 1));
        }

        @Override
        public void resume() throws Exception {
            Kafka.of(from).fill(topic, 0, 2);
            Path plaintext = Files.writeString(
                    from.node(0).data().resolveSibling("client.properties"), "security.protocol=PLAINTEXT");
            cluster.run(
                    "links",
                    "alter",
                    name,
                    "--from",
                    KafkaCluster.bootstrap(from),
                    "--source-config",
                    plaintext.toString());
            cluster.run("links", "resume", name);
            cluster.run("links", "promote", name, "--topics", topic);
            kafka().fill(topic, 0, 1);
            assertEquals(List.of("0", "1", "2", "0", "1", "0"), values(topic));
        }
    }

    /** A schema, and a record that carries the schema's id. */
    private final class Subject implements SamplePart {
        private final String topic = name + "-typed";

        private SchemaVersion register(String type) {
            String text = "{'type':'record','name':'%s','fields':[{'name':'cents','type':'%s'}]}".formatted(name, type);
            try (GokafkaClient client = cluster.connect()) {
                return client.schemas()
                        .register(
                                topic + "-value", new SchemaDefinition(SchemaDefinition.AVRO, text.replace('\'', '"')));
            }
        }

        @Override
        public void write() throws Exception {
            create(cluster, topic, KEPT);
            assertEquals(1, register("int").version());
            cluster.launch("produce", topic, "{\"cents\":5}", "--value-schema", "latest");
        }

        @Override
        public void check() throws Exception {
            assertEquals("{\"cents\":5}\n", cluster.run("consume", topic, "--decode"));
        }

        @Override
        public void resume() {
            SchemaVersion next = register("long");
            assertEquals(2, next.version());
            assertTrue(next.id() > register("int").id());
        }
    }

    /** A share group with an accepted job, a dead letter and a waiting job. */
    private final class Jobs implements SamplePart {
        private final String topic = name + "-jobs";
        private final String deadLetters = "dlq." + topic;

        @Override
        public void write() {
            create(cluster, deadLetters, Map.of("retention.ms", "-1", "errors.deadletterqueue.group.enable", "true"));
            try (Queue queue = new Queue(
                    kafka(),
                    topic,
                    1,
                    "errors.deadletterqueue.topic.name",
                    deadLetters,
                    "errors.deadletterqueue.copy.record.enable",
                    "true")) {
                kafka().fill(topic, 0, 2);
                try (var worker = queue.worker()) {
                    assertEquals(
                            List.of("0#1", "1#1"),
                            Queue.work(
                                    worker,
                                    2,
                                    job -> job.offset() == 0 ? AcknowledgeType.ACCEPT : AcknowledgeType.REJECT));
                }
                queue.awaitNoLag();
                queue.awaitEmpty();
            }
            try (var producer = kafka().producer()) {
                Kafka.get(producer.send(new ProducerRecord<>(topic, "waiting")));
            }
        }

        @Override
        public void check() {
            assertEquals(List.of("1"), values(deadLetters));
            try (Admin admin = kafka().admin()) {
                var offsets = Kafka.get(admin.listShareGroupOffsets(Map.of(topic, new ListShareGroupOffsetsSpec()))
                        .partitionsToOffsetInfo(topic));
                assertEquals(
                        List.of(2L),
                        offsets.values().stream()
                                .map(info -> info.startOffset())
                                .toList());
            }
        }

        @Override
        public void resume() throws Exception {
            assertEquals(
                    "waiting\n",
                    cluster.run(
                            "consume", "--topic", topic, "--queue", topic, "--ack", "accept", "--max-messages", "1"));
        }
    }
}
