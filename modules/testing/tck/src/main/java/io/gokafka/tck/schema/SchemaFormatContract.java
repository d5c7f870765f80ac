package io.gokafka.tck.schema;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.gokafka.api.schema.Incompatibility;
import io.gokafka.api.schema.ParsedSchema;
import io.gokafka.api.schema.ParsedSchema.Direction;
import io.gokafka.api.schema.ReferencedSchema;
import io.gokafka.api.schema.SchemaException;
import io.gokafka.api.schema.SchemaFormat;
import io.gokafka.api.schema.SchemaLimits;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What every schema format promises. A subclass supplies the format and a few sample texts. */
public abstract class SchemaFormatContract {
    private static final int MUTATIONS = 500;

    /** For subclasses. */
    protected SchemaFormatContract() {}

    /**
     * Texts in the language of a format.
     *
     * @param schema a schema of several lines, without references
     * @param compatible a later version that reads the records of {@code schema}
     * @param incompatible a later version in which {@code field} has a type that conflicts in both directions
     * @param field the name of a field of {@code schema}
     * @param record a record of {@code schema}, as {@link ParsedSchema#decode} returns it
     * @param wrongRecord JSON in which {@code field} has the wrong type
     * @param referring a schema that needs {@code reference}
     * @param reference a schema without references
     */
    public record Samples(
            String schema,
            String compatible,
            String incompatible,
            String field,
            String record,
            String wrongRecord,
            String referring,
            ReferencedSchema reference) {
        /** For a format without references. The contract then skips the tests of references. */
        public Samples(
                String schema,
                String compatible,
                String incompatible,
                String field,
                String record,
                String wrongRecord) {
            this(
                    schema,
                    compatible,
                    incompatible,
                    field,
                    record,
                    wrongRecord,
                    "",
                    new ReferencedSchema("unused", schema));
        }
    }

    /** The format under test. */
    protected abstract SchemaFormat format();

    /** The texts that the tests use. */
    protected abstract Samples samples();

    private ParsedSchema parse(String text) {
        return format().parse(text, List.of());
    }

    private ParsedSchema schema() {
        return parse(samples().schema());
    }

    @Test
    void schemaHasTheNameOfItsFormat() {
        assertTrue(format().name().matches("[A-Z][A-Z0-9_]*"), format().name());
        assertEquals(format().name(), schema().format());
    }

    @Test
    void allTextsOfASchemaHaveOneIdentity() {
        ParsedSchema schema = schema();
        assertTrue(schema.identity().matches("[0-9a-f]{64}"), schema.identity());
        assertEquals(schema.text(), parse(schema.text()).text());
        for (String text : List.of(
                schema.text(),
                schema.displayText(),
                schema.serializedText().orElse(schema.text()),
                "\n " + samples().schema() + "\n")) {
            assertEquals(schema.identity(), parse(text).identity(), text);
        }
        assertNotEquals(schema.identity(), parse(samples().compatible()).identity());
    }

    @Test
    void normalizedSchemaIsStableAndReadsTheSameRecords() {
        ParsedSchema normalized = schema().normalized();
        assertEquals(normalized.text(), normalized.normalized().text());
        assertEquals(normalized.identity(), parse(normalized.text()).identity());
        byte[] payload = schema().encode(samples().record(), Optional.empty());
        assertEquals(samples().record(), normalized.decode(payload).json());
    }

    @Test
    void syntaxErrorHasItsLineAndColumn() {
        String text = samples().schema().strip();
        var refusal = assertThrows(SchemaException.InvalidSchema.class, () -> parse(text + "\n  }"));
        assertEquals(text.lines().count() + 1, refusal.line());
        assertEquals(3, refusal.column());
        assertThrows(SchemaException.InvalidSchema.class, () -> parse(""));
    }

    @Test
    void referenceMustBeGiven() {
        assumeFalse(samples().referring().isEmpty(), "the format has no references");
        List<ReferencedSchema> references = List.of(samples().reference());
        ParsedSchema referring = format().parse(samples().referring(), references);
        assertEquals(
                referring.identity(),
                format().parse(referring.text(), references).identity());
        assertThrows(SchemaException.InvalidSchema.class, () -> parse(referring.text()));
    }

    @Test
    void brokenReferenceIsNamed() {
        assumeFalse(samples().referring().isEmpty(), "the format has no references");
        String name = samples().reference().name();
        var refusal = assertThrows(
                SchemaException.InvalidSchema.class,
                () -> format().parse(samples().referring(), List.of(new ReferencedSchema(name, "}"))));
        assertTrue(String.valueOf(refusal.getMessage()).contains(name), refusal.getMessage());
    }

    @Test
    void sizeAndNumberOfReferencesAreBounded() {
        assertThrows(
                SchemaException.LimitExceeded.class,
                () -> parse(samples().schema() + " ".repeat(SchemaLimits.MAX_TEXT_LENGTH)));
        List<ReferencedSchema> many = IntStream.rangeClosed(0, SchemaLimits.MAX_REFERENCES)
                .mapToObj(
                        i -> new ReferencedSchema("r" + i, samples().reference().text()))
                .toList();
        assertThrows(
                SchemaException.LimitExceeded.class,
                () -> format().parse(samples().schema(), many));
    }

    @Test
    void compatibleVersionsHaveNoReasons() {
        assertEquals(List.of(), parse(samples().compatible()).compareWith(schema(), Direction.BACKWARD));
        assertEquals(List.of(), schema().compareWith(parse(samples().compatible()), Direction.FORWARD));
        for (Direction direction : Direction.values()) {
            assertEquals(List.of(), schema().compareWith(schema(), direction));
        }
    }

    @Test
    void incompatibleVersionIsExplained() {
        for (Direction direction : Direction.values()) {
            List<Incompatibility> reasons = parse(samples().incompatible()).compareWith(schema(), direction);
            assertFalse(reasons.isEmpty(), direction.name());
            Incompatibility reason = reasons.getFirst();
            assertTrue(reason.path().endsWith(samples().field()), reason.message());
            assertTrue(reason.rule().matches("[A-Z_]+"), reason.message());
            assertFalse(reason.problem().isBlank() || reason.remedy().isBlank(), reason.message());
        }
    }

    @Test
    void recordIsReadAsItWasWritten() {
        byte[] payload = schema().encode(samples().record(), Optional.empty());
        ParsedSchema.Decoded decoded = schema().decode(payload);
        assertEquals(samples().record(), decoded.json());
        assertEquals(schema().messageNames().stream().findFirst(), decoded.message());
        assertArrayEquals(payload, schema().encode(decoded.json(), decoded.message()));
    }

    @Test
    void wrongRecordIsRefusedWithItsField() {
        ParsedSchema schema = schema();
        var refusal = assertThrows(
                SchemaException.InvalidData.class, () -> schema.encode(samples().wrongRecord(), Optional.empty()));
        assertEquals(samples().field(), refusal.field());
        for (String json : List.of("", "{", samples().record() + " 1", "[".repeat(100_000), "1e999999999")) {
            assertThrows(SchemaException.InvalidData.class, () -> schema.encode(json, Optional.empty()));
        }
        assertThrows(
                SchemaException.InvalidData.class, () -> schema.encode(samples().record(), Optional.of("NoSuchName")));
    }

    @Test
    void damagedBytesAreDecodedOrRefused() {
        ParsedSchema schema = schema();
        byte[] payload = schema.encode(samples().record(), Optional.empty());
        Random random = new Random(1);
        int refused = 0;
        for (int i = 0; i < MUTATIONS; i++) {
            byte[] damaged = Arrays.copyOf(payload, i % 2 == 0 ? payload.length : 1 + random.nextInt(payload.length));
            damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
            try {
                assertEquals(1, schema.decode(damaged).json().lines().count());
            } catch (SchemaException.InvalidData e) {
                refused++;
            }
        }
        assertTrue(refused > 0, "no damage was noticed");
    }

    @Test
    void damagedTextIsParsedOrRefused() {
        String text = samples().schema();
        Random random = new Random(2);
        int refused = 0;
        for (int i = 0; i < MUTATIONS; i++) {
            StringBuilder damaged = new StringBuilder(text);
            damaged.setCharAt(random.nextInt(text.length()), text.charAt(random.nextInt(text.length())));
            ParsedSchema parsed;
            try {
                parsed = parse(damaged.toString());
            } catch (SchemaException.InvalidSchema e) {
                refused++;
                continue;
            }
            assertEquals(parsed.identity(), parse(parsed.text()).identity(), damaged.toString());
            assertEquals(List.of(), parsed.compareWith(parse(parsed.text()), Direction.BACKWARD), damaged.toString());
        }
        assertTrue(refused > 0, "no damage was noticed");
    }
}
