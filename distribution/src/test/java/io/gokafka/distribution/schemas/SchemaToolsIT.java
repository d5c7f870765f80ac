package io.gokafka.distribution.schemas;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.request.CompatibilityLevel;
import io.gokafka.api.request.RegisterSchema;
import io.gokafka.api.request.SchemaDefinition;
import io.gokafka.api.request.SchemaMode;
import io.gokafka.api.request.SchemaSettings;
import io.gokafka.api.schema.WireFormat;
import io.gokafka.client.Schemas;
import io.gokafka.distribution.fixture.Kafka;
import io.gokafka.distribution.fixture.Reading;
import io.gokafka.distribution.fixture.RegistryCluster;
import io.gokafka.kit.process.Image;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.KafkaException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code gokafka schemas}, and topics that demand schema ids, with real brokers. */
@Tag("long")
class SchemaToolsIT {
    private static final String ITEM = "{\"name\":\"item\",\"type\":\"string\"}";
    private static final SchemaDefinition TEXT = new SchemaDefinition("AVRO", "\"string\"");

    @TempDir
    private static Path folder;

    private static RegistryCluster cluster;

    @BeforeAll
    static void start() throws IOException {
        cluster = RegistryCluster.start(folder.resolve("here"), 1);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void aSchemaIsCheckedRegisteredComparedAndDeleted() throws Exception {
        String first = file("first.avsc", order(ITEM));
        String breaking = file("breaking.avsc", order(ITEM + ",{\"name\":\"count\",\"type\":\"int\"}"));
        String second = file("second.json", order(ITEM + ",{\"name\":\"count\",\"type\":\"int\",\"default\":1}"));

        assertContains("subject life does not exist yet", cluster.ok("schemas", "check", "life", first));
        assertContains("registered life@1 with ID", cluster.ok("schemas", "register", "life", first));
        Image.Result refused = cluster.run("schemas", "check", "life", breaking);
        assertEquals(1, refused.exit(), refused.err());
        assertContains("version 1, at Order.count", refused.out());
        assertContains("registered life@2", cluster.ok("schemas", "register", "life", second));
        String diff = cluster.ok("schemas", "diff", "life");
        assertTrue(diff.lines().anyMatch(line -> line.startsWith("+") && line.contains("\"count\"")), diff);
        assertContains("Backward: life@2 can read records written with life@1", diff);

        String shown = file("shown.avsc", cluster.ok("schemas", "show", "life@1", "--text-only"));
        assertContains("already registered as life@1", cluster.ok("schemas", "register", "life", shown));
        cluster.ok("schemas", "settings", "life", "--compatibility", "none", "--mode", "readonly");
        assertEquals(1, cluster.run("schemas", "delete", "life").exit());
        cluster.ok("schemas", "settings", "life", "--reset");
        cluster.ok("schemas", "delete", "life", "--version", "2");
        assertContains("\"deleted\":true", cluster.ok("schemas", "list", "life", "--deleted", "--output", "json"));
    }

    @Test
    void aTopicRefusesRecordsWithoutItsSchemaOverBothProtocols() throws Exception {
        cluster.createTopic("strict", RegistryCluster.VALIDATED);
        byte[] valid = WireFormat.frame(schemas().register("strict-value", TEXT).id(), new byte[] {2, 'a'});
        Kafka kafka = cluster.kafka();

        Image.Result refused = cluster.run("produce", "strict", "plain text");
        assertEquals(1, refused.exit());
        assertContains("topic 'strict' rejected the value of the record", refused.err());
        try (KafkaProducer<byte[], byte[]> producer = kafka.byteProducer("compression.type", "lz4")) {
            assertEquals(0, send(producer, valid));
            assertRefused(producer, "plain text".getBytes(UTF_8), "does not start with a zero magic byte");
            assertRefused(producer, WireFormat.frame(999_999, new byte[0]), "has no schema ID 999999");
            assertEquals(1, send(producer, null));
        }
        try (KafkaProducer<byte[], byte[]> producer = kafka.byteProducer("transactional.id", "strict")) {
            producer.initTransactions();
            producer.beginTransaction();
            send(producer, valid);
            assertRefused(producer, new byte[] {1}, "does not start with a zero magic byte");
            assertThrows(KafkaException.class, producer::commitTransaction);
            producer.abortTransaction();
            producer.beginTransaction();
            send(producer, valid);
            producer.commitTransaction();
        }
        assertEquals(3, Reading.committed(kafka, "strict", 0).size());
    }

    @Test
    void anImportCopiesIdsReferencesDeletionsAndSettingsAndCanBeRepeated() throws Exception {
        String odd = "import/a b+ü";
        SchemaDefinition money =
                new SchemaDefinition("PROTOBUF", "syntax = \"proto3\"; message Money { int32 c = 1; }");
        schemas().register("import-z", money);
        schemas()
                .register(
                        odd,
                        new SchemaDefinition(
                                "PROTOBUF",
                                "syntax = \"proto3\"; import \"m.proto\"; message Order { Money price = 1; }",
                                List.of(new SchemaDefinition.Reference("m.proto", "import-z", 1))));
        schemas().setCompatibility(odd, CompatibilityLevel.FULL);
        schemas().setMode("import-z", Optional.of(SchemaMode.READONLY), false);
        schemas().register("import-gone", new SchemaDefinition("JSON", "{\"type\":\"string\"}"));
        schemas().deleteSubject("import-gone", false);

        try (RegistryCluster target = RegistryCluster.start(folder.resolve("target"), 1)) {
            Schemas copy = target.client().schemas();
            assertContains("would import", target.ok("schemas", "import", "--from", cluster.urls(), "--dry-run"));
            assertEquals(List.of(), copy.subjects("", true));
            target.ok("schemas", "import", "--from", cluster.urls());
            assertEquals(content(schemas()), content(copy));
            assertContains(
                    "imported 0 versions, 0 soft deletions and 0 settings",
                    target.ok("schemas", "import", "--from", cluster.urls()));

            copy.setMode(SchemaSettings.REGISTRY, Optional.of(SchemaMode.READONLY), false);
            schemas().register("import-later", new SchemaDefinition("AVRO", "\"long\""));
            assertContains("imported 1 version,", target.ok("schemas", "import", "--from", cluster.urls()));
            copy.setMode(SchemaSettings.REGISTRY, Optional.empty(), false);
            assertEquals(content(schemas()), content(copy));

            int ours = copy.register("import-ours", new SchemaDefinition("AVRO", "\"bytes\""))
                    .id();
            int theirs = schemas()
                    .register("import-race", new SchemaDefinition("AVRO", "\"float\""))
                    .id();
            assertTrue(ours > theirs + 50_000, ours + " is too close to " + theirs);

            copy.setMode("import-other", Optional.of(SchemaMode.IMPORT), true);
            copy.register(
                    new RegisterSchema("import-other", new SchemaDefinition("AVRO", "\"double\""), false, theirs, 1));
            Image.Result conflict = target.run("schemas", "import", "--from", cluster.urls());
            assertEquals(1, conflict.exit(), conflict.err());
            assertContains(
                    "this ID is already used by a different schema in this registry, import-other@1", conflict.out());
        }
    }

    /** All but the times of the registrations. */
    private static List<String> content(Schemas registry) {
        return registry.all("", true).stream()
                .map(entry -> entry.toString().replaceFirst("registeredAt=\\d+", "")
                        + registry.settings(entry.version().subject()))
                .toList();
    }

    private static long send(KafkaProducer<byte[], byte[]> producer, byte[] value) throws Exception {
        return producer.send(new ProducerRecord<>("strict", value)).get().offset();
    }

    private static void assertRefused(KafkaProducer<byte[], byte[]> producer, byte[] value, String words) {
        Throwable cause = assertThrows(ExecutionException.class, () -> send(producer, value))
                .getCause();
        assertContains(
                words, assertInstanceOf(InvalidRecordException.class, cause).getMessage());
    }

    private static void assertContains(String words, String text) {
        assertTrue(text.contains(words), text);
    }

    private static Schemas schemas() {
        return cluster.client().schemas();
    }

    private static String order(String fields) {
        return "{\"type\":\"record\",\"name\":\"Order\",\"fields\":[" + fields + "]}";
    }

    private static String file(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text).toString();
    }
}
