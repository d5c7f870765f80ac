package io.gokafka.schema.formats.protobuf;

import static io.gokafka.schema.formats.protobuf.ProtobufFormatTest.PROTO3;
import static io.gokafka.schema.formats.protobuf.ProtobufFormatTest.proto;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.gokafka.api.schema.ParsedSchema;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Confluent's Java client counts the messages that a text declares. Other clients count the messages of the descriptor. */
final class MessageIndexesTest {
    private static final String NESTED = "message Paid {} message Refunded {} }";
    private static final String FILE = PROTO3 + "message Event { map<string, string> labels = 1; " + NESTED;
    private static final String FROM_JAVA = PROTO3 + "message Event { repeated .Event.LabelsEntry labels = 1;"
            + " message LabelsEntry { option map_entry = true; string key = 1; string value = 2; } " + NESTED;

    /** The index of Paid, which must be the same in the text and in the descriptor. */
    private static int indexOfPaid(ParsedSchema schema) {
        ParsedSchema stored = proto(schema.text());
        List<String> declared = java.util.regex.Pattern.compile("message (\\w+)")
                .matcher(stored.text())
                .results()
                .skip(1)
                .map(found -> found.group(1))
                .toList();
        int index = stored.encode("{}", Optional.of("Event.Paid"))[2] / 2;
        assertEquals(declared.indexOf("Paid"), index, stored.text());
        assertEquals(schema.identity(), stored.identity());
        return index;
    }

    @Test
    void textsWithOtherIndexesAreOtherSchemas() {
        ParsedSchema file = proto(FILE).asDeclared();
        ParsedSchema fromJava = proto(FROM_JAVA).asDeclared();
        assertEquals(0, indexOfPaid(file));
        assertEquals(1, indexOfPaid(fromJava));
        assertNotEquals(file.identity(), fromJava.identity());
        assertNotEquals(proto(FILE).identity(), fromJava.identity(), "the identity of a text that is stored unmoved");
        assertEquals(file.unorderedIdentity(), fromJava.unorderedIdentity());
    }

    @Test
    void descriptorKeepsItsIndexesInTheText() {
        ParsedSchema fromPython = proto(proto(FILE).serializedText().orElseThrow());
        assertEquals(1, indexOfPaid(fromPython.asDeclared()));
        assertEquals(1, indexOfPaid(fromPython.normalizedByClient()));
        assertEquals(proto(FROM_JAVA).identity(), fromPython.identity());
    }

    @Test
    void onlyAClientThatNormalizesSkipsTheEntries() {
        assertEquals(1, indexOfPaid(proto(FROM_JAVA).normalized()));
        assertEquals(0, indexOfPaid(proto(FROM_JAVA).normalizedByClient()));
        assertEquals(
                proto(FILE).normalizedByClient().identity(),
                proto(FROM_JAVA).normalizedByClient().identity());
    }

    @Test
    void messagesMoveWithTheirCommentsAtEachLevel() {
        String text = """
                message A {
                  optional int32 a = 1; // first
                  map<int32, B> b = 2;
                  // about B
                  message B {
                    optional group G = 1 {}
                    message C {} // about C
                  }
                  optional int32 c = 3;
                  message D {}
                }
                """;
        assertEquals("""
                message A {
                  optional int32 a = 1; // first
                  // about B
                  message B {
                    message C {} // about C
                    optional group G = 1 {}
                  }
                  message D {}
                  map<int32, B> b = 2;
                  optional int32 c = 3;
                }
                """, proto(text).asDeclared().text());
    }

    @Test
    void textWhoseCountsAgreeStays() {
        String text = PROTO3 + "message M { message N {} map<string, N> n = 1; } message O {}";
        assertEquals(text, proto(text).asDeclared().text());
        assertEquals(Optional.empty(), proto(text).asDeclared().resolvedIdentity());
    }
}
