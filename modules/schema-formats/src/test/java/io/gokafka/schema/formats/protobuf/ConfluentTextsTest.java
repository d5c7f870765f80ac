package io.gokafka.schema.formats.protobuf;

import static io.gokafka.schema.formats.protobuf.ProtobufFormatTest.PROTO3;
import static io.gokafka.schema.formats.protobuf.ProtobufFormatTest.proto;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gokafka.api.schema.ParsedSchema;
import io.gokafka.api.schema.SchemaException;
import io.gokafka.api.schema.SchemaFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The texts that Confluent's clients send, that its registry holds, and that its Java client parses. */
final class ConfluentTextsTest {
    private static final String ID = " message Value { int32 id = 1; }";
    private static final String RULES = """
            package shop; import "google/protobuf/descriptor.proto";
            message Rules { optional Rules string = 1; extensions 100 to 200; }
            extend google.protobuf.FieldOptions { optional Rules rules = 5000; }
            extend Rules { optional bool sku = 100; }
            message Value { optional int32 id = 1 [%s]; }""";

    private final SchemaFormat format = new ProtobufFormat();

    private static void converts(ParsedSchema schema, String message) {
        assertEquals(
                "{\"id\":7}",
                schema.decode(schema.encode("{\"id\":7}", Optional.of(message))).json());
        assertEquals(
                schema.normalized().text(), schema.normalized().normalized().text());
    }

    @Test
    void whatSerializersSendIsAccepted() {
        for (String text : List.of(
                PROTO3 + "package my-db.inventory; message Other { .my-db.inventory.Value v = 1; }" + ID,
                PROTO3 + "package 1st--db.2024-01.orders;" + ID,
                RULES.formatted("(rules) = { [shop.sku]: true }"),
                RULES.formatted("(rules).string.(sku) = true"),
                RULES.formatted("(rules) = { of_a_later_version: 1 }"),
                PROTO3 + "import \"confluent/type/variant.proto\"; message V { confluent.type.Variant v = 1; }" + ID,
                PROTO3 + "import \"google/protobuf/go_features.proto\"; option php_generic_services = false;" + ID,
                PROTO3 + "message Row { int32 user_id = 1; int32 userId = 2; }" + ID)) {
            ParsedSchema schema = proto(text);
            converts(schema, "Value");
            assertEquals(
                    schema.identity(),
                    proto(schema.serializedText().orElseThrow()).identity(),
                    text);
        }
    }

    @Test
    void listGivesAnOptionEachValue() {
        String tagged = PROTO3 + "import \"confluent/meta.proto\"; message V { string mail = 1 [%s]; }";
        assertEquals(
                proto(tagged.formatted("(confluent.field_meta) = { tags: [\"PII\", \"EU\"] }"))
                        .identity(),
                proto(tagged.formatted("(confluent.field_meta).tags = [\"PII\", \"EU\"]"))
                        .identity());
    }

    @Test
    void registeredSchemaNeedNotKeepTheRulesOfProtoc() {
        for (String text : List.of(
                "import \"validate/validate.proto\"; option (validate.rules).on = 1;",
                "enum Size { SMALL = 1; LITTLE = 1; }",
                "message M { reserved 1; int32 a = 1 [pakced = true]; int32 b = 19000; }")) {
            assertThrows(SchemaException.InvalidSchema.class, () -> proto(PROTO3 + text + ID));
            converts(format.parseRegistered(PROTO3 + text + ID, List.of()), "Value");
        }
    }

    @Test
    void unusableSchemaKeepsItsTextAndIsNeverCompatible() {
        String text = PROTO3 + "message Value { int32 order-id = 1; }";
        ParsedSchema held = format.parseRegistered(text, List.of());
        assertEquals(text, held.text());
        assertThrows(SchemaException.InvalidData.class, () -> held.decode(new byte[] {0}));
        assertEquals(
                "SCHEMA_NOT_COMPARABLE",
                proto(PROTO3 + ID)
                        .compareWith(held, ParsedSchema.Direction.BACKWARD)
                        .getFirst()
                        .rule());
        assertThrows(SchemaException.InvalidSchema.class, () -> format.parseRegistered("message {", List.of()));
    }

    /** Wire 5.5 refuses or misreads each first text, and reads each second text. */
    @Test
    void textIsSpelledForTheJavaClient() {
        respelled("message M { M\n  .N n = 1; message N {} }", "message M { M.N n = 1; message N {} }");
        respelled("package a . b;", "package a.b;");
        respelled("\fenum E { A = 0; B = -0x1; C = 010; }", " enum E { A = 0; B = -1; C = 8; }");
        respelled("message M { oneof o { int32 a = 1;; } }", "message M { oneof o { int32 a = 1; } }");
        respelled("message M { int32 a = 1; /* x */ }", "message M { int32 a = 1; /* x */\n }");
        respelled("option (a) = +1; option (b).c.(d) = 2;", "option (a) = 1; option (b).c .(d) = 2;");
        assertEquals(PROTO3 + ID, format.portableText("\uFEFF" + PROTO3 + ID));
        assertEquals(
                "option (a) = { b { c: 1e5 } d : [{ e: -1 }] };",
                format.portableText("option (a) = { b < c: 1e+5 > d [{ e: - 1 }] };"));
    }

    private void respelled(String text, String expected) {
        assertEquals(PROTO3 + expected, format.portableText(PROTO3 + text));
        assertEquals(proto(PROTO3 + text).identity(), proto(PROTO3 + expected).identity());
    }
}
