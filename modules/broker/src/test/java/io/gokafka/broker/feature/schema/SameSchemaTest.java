package io.gokafka.broker.feature.schema;

import static io.gokafka.broker.feature.schema.MemoryRegistry.avro;
import static io.gokafka.broker.feature.schema.MemoryRegistry.using;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gokafka.api.request.AlterSchemaConfig;
import io.gokafka.api.request.CheckSchema;
import io.gokafka.api.request.CompatibilityLevel;
import io.gokafka.api.request.DescribeSchema;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.FindSchemaVersion;
import io.gokafka.api.request.RegisterSchema;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.SchemaDefinition;
import io.gokafka.api.request.SchemaMode;
import io.gokafka.api.request.SchemaSettings;
import io.gokafka.api.request.SchemaVersion;
import io.gokafka.api.schema.ParsedSchema;
import io.gokafka.api.schema.SchemaFormats;
import io.gokafka.broker.feature.schema.state.SchemaCodec;
import io.gokafka.broker.feature.schema.state.SchemaContent;
import io.gokafka.broker.feature.schema.state.SchemaRecord;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Which texts share an id, also with the schemas that earlier releases and other registries have stored. */
final class SameSchemaTest {
    private static final String HEAD = "syntax = \"proto3\"; message Event { ";
    private static final String TAIL = "message Paid {} message Refunded {} }";
    private static final SchemaDefinition FILE = proto(HEAD + "map<string, string> labels = 1; " + TAIL);
    private static final SchemaDefinition FROM_JAVA = proto(HEAD + "repeated LabelsEntry labels = 1;"
            + " message LabelsEntry { option map_entry = true; string key = 1; string value = 2; } " + TAIL);

    private final MemoryRegistry registry = new MemoryRegistry();

    private static SchemaDefinition proto(String text) {
        return new SchemaDefinition(SchemaDefinition.PROTOBUF, text);
    }

    private static ParsedSchema parse(SchemaDefinition schema) {
        return schema.parse(SchemaFormats.onClassPath(), List.of());
    }

    /** The message that gokafka reads at a nested index. */
    private String messageAt(int id, int index) {
        return parse(registry.ask(new DescribeSchema(id)).schema())
                .messageName(new byte[] {4, 0, (byte) (2 * index)})
                .orElseThrow();
    }

    private SchemaVersion find(String subject, SchemaDefinition schema) {
        return registry.ask(new FindSchemaVersion(subject, schema, false, false))
                .version();
    }

    /** Earlier releases stored each text unmoved, and gave both texts the identity of the text with a map. */
    private void storeAsEarlierRelease(SchemaDefinition schema) {
        SchemaContent content = new SchemaContent(
                schema, parse(FILE).identity(), parse(FILE).normalized().identity(), List.of());
        var _ = registry.decide(_ -> SchemaCodec.decision(
                List.of(
                        new SchemaRecord.SchemaAdded(1, content, Optional.empty()),
                        new SchemaRecord.VersionAdded("s", 1, 1, 0)),
                true));
    }

    @Test
    void eachIdHasTheMessageIndexesOfItsSender() {
        int ofFile = registry.register("a", FILE).id();
        int ofJava = registry.register("b", FROM_JAVA).id();

        assertEquals("Event.Refunded", messageAt(ofFile, 1));
        assertEquals("Event.Paid", messageAt(ofJava, 1));
        assertEquals(
                ofJava,
                registry.register("c", proto(parse(FILE).serializedText().orElseThrow()))
                        .id());
        assertEquals(
                ofFile,
                registry.ask(new FindSchemaVersion("a", FROM_JAVA, true, false))
                        .version()
                        .id());
        registry.ask(new AlterSchemaConfig("d", Optional.empty(), Optional.of(true), false));
        assertEquals("Event.Paid", messageAt(registry.register("d", FROM_JAVA).id(), 1));
    }

    @Test
    void anEarlierTextWithAMapKeepsItsIdAndItsMeaningButGetsNoWriterWithOtherIndexes() {
        storeAsEarlierRelease(FILE);

        assertEquals(1, find("s", FILE).id());
        assertEquals(
                1,
                registry.register("s", FILE.withText(FILE.text() + " // again")).id());
        assertEquals(
                1,
                registry.ask(new RegisterSchema("s", FROM_JAVA, true, 0, 0))
                        .version()
                        .id());
        assertFalse(registry.ask(new RegisterSchema("s", FILE, false, 1, 1)).created());
        assertEquals("Event.Paid", messageAt(1, 1));
        assertEquals(2, registry.register("s", FROM_JAVA).id());
    }

    @Test
    void anEarlierTextOfJavaKeepsItsIdForAllWhoCountAsJava() {
        storeAsEarlierRelease(FROM_JAVA);

        assertEquals(1, registry.register("s", FROM_JAVA).id());
        assertEquals(1, registry.register("other", FROM_JAVA).id());
        assertEquals(
                1, find("s", proto(parse(FILE).serializedText().orElseThrow())).id());
        assertEquals(2, registry.register("s", FILE).id());
    }

    @Test
    void anImportKeepsTheIndexesOfItsSource() {
        registry.setMode(SchemaSettings.REGISTRY, SchemaMode.IMPORT);
        registry.ask(new RegisterSchema("confluent", FILE, false, 1, 1, Optional.of(new UUID(1, 2))));
        RegisterSchema.Result copy = registry.ask(
                new RegisterSchema("gokafka", FILE, false, 2, 1, Optional.of(FILE.derivedGuid(List.of()))));

        assertEquals("Event.Refunded", messageAt(1, 1));
        assertEquals("Event.Paid", messageAt(2, 1));
        assertEquals(FILE, copy.schema());
    }

    @Test
    void aSchemaThatOnlyAnImportTakesIsFoundAndCanBeReferenced() {
        SchemaDefinition sizes = proto("syntax = \"proto3\"; enum Size { SMALL = 1; }");
        assertEquals(
                ErrorCode.INVALID_SCHEMA,
                assertThrows(RequestException.class, () -> registry.register("s", sizes))
                        .code());
        registry.setMode("s", SchemaMode.IMPORT);
        SchemaVersion imported =
                registry.ask(new RegisterSchema("s", sizes, false, 5, 1)).version();
        registry.setMode("s", SchemaMode.READWRITE);

        assertEquals(imported, registry.register("s", sizes));
        assertEquals(imported, find("s", sizes));
        SchemaDefinition shirt = new SchemaDefinition(
                SchemaDefinition.PROTOBUF,
                "syntax = \"proto3\"; import \"s\"; message Shirt { Size size = 1; }",
                List.of(new SchemaDefinition.Reference("s", "s", 1)));
        assertEquals(6, registry.register("t", shirt).id());
    }

    @Test
    void aGeneratedClassFindsTheVersionThatHasReferences() {
        registry.register("Part", avro("Part", "a"));
        SchemaDefinition withReference = using("Order", "Part", 1);
        SchemaVersion version = registry.register("s", withReference);
        String writtenOut =
                withReference.text().replace("\"Part\"", avro("Part", "a").text());
        SchemaDefinition generated = new SchemaDefinition(SchemaDefinition.AVRO, writtenOut);
        registry.setLevel("s", CompatibilityLevel.NONE);
        registry.register("s", avro("Other"));
        registry.setLevel("s", CompatibilityLevel.BACKWARD);

        assertEquals(version, find("s", generated));
        assertEquals(version, registry.register("s", generated));
        assertEquals(
                List.of(),
                registry.ask(new CheckSchema("s", generated, 0, false)).conflicts());
        assertEquals(version, find("s", withReference.withText(writtenOut)));
        assertThrows(RequestException.class, () -> find("s", generated.withText(writtenOut.replace("int", "long"))));
    }

    @Test
    void theOrderOfAvrosPropertiesDoesNotCountUnlessBothOrdersAreRegistered() {
        SchemaDefinition one = new SchemaDefinition(SchemaDefinition.AVRO, "{\"type\":\"int\",\"a\":1,\"b\":2}");
        SchemaDefinition other = one.withText("{\"type\":\"int\",\"b\":2,\"a\":1}");
        SchemaVersion first = registry.register("s", one);
        assertEquals(first, registry.register("s", other));

        registry.setMode("s", SchemaMode.IMPORT);
        registry.ask(new RegisterSchema("s", other, false, 9, 2));

        assertEquals(first, find("s", one));
        assertEquals(9, find("s", other).id());
    }
}
