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

    /** As Python and JavaScript send the file. */
    private static final SchemaDefinition DESCRIPTOR =
            proto(parse(FILE).serializedText().orElseThrow());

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

    /** Earlier releases gave both texts the identity of the text with a map. */
    private void storeAsEarlierRelease(SchemaDefinition schema) {
        SchemaContent content = new SchemaContent(
                schema, parse(FILE).identity(), parse(FILE).normalized().identity(), List.of());
        var _ = registry.decide(_ -> SchemaCodec.decision(
                List.of(
                        new SchemaRecord.SchemaAdded(1, content, Optional.empty()),
                        new SchemaRecord.VersionAdded("s", 1, 1, 0)),
                true));
    }

    private int registerNormalized(String subject, SchemaDefinition schema) {
        return registry.ask(new RegisterSchema(subject, schema, true, 0, 0))
                .version()
                .id();
    }

    private String textOf(int id) {
        return registry.ask(new DescribeSchema(id)).schema().text();
    }

    @Test
    void javaRegistersAnIdWhoseTextJavaNumbersAsItWrites() {
        int ofFile = registry.register("s", FILE).id();
        int ofJava = registry.register("s", FROM_JAVA).id();

        assertEquals(FROM_JAVA.text(), textOf(ofJava));
        assertEquals(ofJava, find("s", FROM_JAVA).id());
        assertEquals(ofFile, find("s", DESCRIPTOR).id());
        assertEquals(ofFile, registerNormalized("s", FROM_JAVA));
        registry.ask(new AlterSchemaConfig("d", Optional.empty(), Optional.of(true), false));
        assertEquals(ofJava, registry.register("d", FROM_JAVA).id());
    }

    @Test
    void onlyJavaWithNormalizationAvoidsTheIdOfJavasText() {
        int ofJava = registry.register("s", FROM_JAVA).id();

        assertEquals(ofJava, find("s", DESCRIPTOR).id());
        assertEquals(ofJava, registry.register("s", FILE).id());
        assertEquals(ofJava, registry.register("other", DESCRIPTOR).id());
        assertFalse(textOf(registerNormalized("s", FROM_JAVA)).contains("map_entry"));
    }

    @Test
    void aTextWithAMapKeepsTheIndexesThatGoWrites() {
        int id = registry.register("s", FILE).id();

        assertEquals(FILE.text(), textOf(id));
        assertEquals("Event.Paid", messageAt(id, 1));
        assertEquals("Event.Refunded", messageAt(registerNormalized("n", FILE), 2));
    }

    @Test
    void aDescriptorGetsATextThatJavaNumbersAsJavaScriptWrites() {
        assertFalse(textOf(registry.register("s", DESCRIPTOR).id()).contains("LabelsEntry"));
    }

    @Test
    void eachFormFindsAFileThatWasRegisteredAhead() {
        int id = registry.register("s", FILE).id();

        assertEquals(id, find("s", DESCRIPTOR).id());
        assertEquals(id, find("s", FROM_JAVA).id());
    }

    @Test
    void anEarlierTextWithAMapIsFoundByEachForm() {
        storeAsEarlierRelease(FILE);

        for (SchemaDefinition form : List.of(FILE, DESCRIPTOR, FROM_JAVA)) {
            assertEquals(1, find("s", form).id());
            assertEquals(1, registerNormalized("s", form));
        }
        assertEquals(1, registry.register("s", DESCRIPTOR).id());
        assertFalse(registry.ask(new RegisterSchema("s", FILE, false, 1, 1)).created());
        assertEquals(2, registry.register("s", FROM_JAVA).id());
    }

    @Test
    void anEarlierTextOfJavaKeepsItsId() {
        storeAsEarlierRelease(FROM_JAVA);

        assertEquals(1, registry.register("s", FROM_JAVA).id());
        assertEquals(1, registry.register("other", FROM_JAVA).id());
        assertEquals(1, find("s", DESCRIPTOR).id());
        assertEquals(1, registry.register("s", FILE).id());
    }

    @Test
    void anImportKeepsTheTextOfItsSource() {
        registry.setMode(SchemaSettings.REGISTRY, SchemaMode.IMPORT);
        registry.ask(new RegisterSchema("confluent", FILE, false, 1, 1, Optional.of(new UUID(1, 2))));
        registry.ask(new RegisterSchema("earlier", FILE, false, 2, 1));
        registry.ask(new RegisterSchema("java", FROM_JAVA, false, 3, 1));

        assertEquals(FILE.text(), textOf(1));
        assertEquals(FILE.text(), textOf(2));
        assertEquals(FROM_JAVA.text(), textOf(3));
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
        assertEquals(1, registry.register("t", shirt).version());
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
