package io.gokafka.schema.formats.protobuf;

import static io.gokafka.schema.formats.protobuf.ProtobufFormatTest.PROTO3;
import static io.gokafka.schema.formats.protobuf.ProtobufFormatTest.proto;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.schema.ParsedSchema;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Confluent's Java client counts the messages that a text declares. Python, Go and gokafka count the messages of the descriptor. */
final class MessageIndexesTest {
    private static final String NESTED = "message Paid {} message Refunded {} }";
    private static final String FILE = PROTO3 + "message Event { map<string, string> labels = 1; " + NESTED;
    private static final String FROM_JAVA = PROTO3 + "message Event { repeated .Event.LabelsEntry labels = 1;"
            + " message LabelsEntry { option map_entry = true; string key = 1; string value = 2; } " + NESTED;

    @Test
    void textsThatJavaNumbersDifferentlyAreOtherFormsOfEachOther() {
        ParsedSchema file = proto(FILE);
        ParsedSchema fromJava = proto(FROM_JAVA);
        assertNotEquals(file.identity(), fromJava.identity());
        assertEquals(Optional.of(fromJava.identity()), file.resolvedIdentity());
        assertEquals(Optional.of(file.identity()), fromJava.resolvedIdentity());
        assertEquals(file.unorderedIdentity(), fromJava.unorderedIdentity());
    }

    @Test
    void descriptorIsStoredWithItsMaps() {
        ParsedSchema fromDescriptor = proto(proto(FILE).serializedText().orElseThrow());
        assertEquals(proto(FILE).identity(), fromDescriptor.identity());
        assertFalse(fromDescriptor.text().contains("map_entry"));
    }

    @Test
    void onlyAClientThatNormalizesLosesTheDeclaredEntries() {
        assertTrue(proto(FROM_JAVA).normalized().text().contains("map_entry"));
        assertEquals(
                proto(FILE).normalized().text(),
                proto(FROM_JAVA).normalizedByClient().text());
    }

    @Test
    void noNormalizationMovesAMessage() {
        for (String text : new String[] {FILE, FROM_JAVA}) {
            byte[] paid = {4, 0, 2};
            assertEquals(Optional.of("Event.Paid"), proto(text).normalized().messageName(paid));
            assertEquals(
                    Optional.of("Event.Paid"), proto(text).normalizedByClient().messageName(paid));
        }
    }

    @Test
    void textWhoseCountsAgreeHasNoOtherForm() {
        String text = PROTO3 + "message M { message N {} map<string, N> n = 1; } message O {}";
        assertEquals(Optional.empty(), proto(text).resolvedIdentity());
    }
}
