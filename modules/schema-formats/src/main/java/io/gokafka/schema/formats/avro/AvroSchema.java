package io.gokafka.schema.formats.avro;

import io.gokafka.api.schema.Incompatibility;
import io.gokafka.api.schema.ParsedSchema;
import io.gokafka.api.schema.ReferencedSchema;
import io.gokafka.api.schema.SchemaException;
import io.gokafka.api.schema.SchemaFormat;
import io.gokafka.api.schema.SchemaLimits;
import io.gokafka.schema.formats.common.Digest;
import io.gokafka.schema.formats.common.Findings;
import io.gokafka.schema.formats.common.JsonReader;
import io.gokafka.schema.formats.common.JsonTextSchema;
import io.gokafka.schema.formats.common.JsonWriter;
import io.gokafka.schema.formats.common.Parsing;
import io.gokafka.schema.formats.common.Records;
import java.util.List;
import java.util.Optional;
import org.apache.avro.Schema;

/** A parsed Avro schema. Its text is what Avro's library prints, with referenced types by name. */
final class AvroSchema implements JsonTextSchema {
    private final Schema schema;
    private final String text;
    private final List<ReferencedSchema> references;

    private AvroSchema(Schema schema, String text, List<ReferencedSchema> references) {
        this.schema = schema;
        this.text = text;
        this.references = references;
    }

    /** See {@link AvroTexts#parse}. */
    static AvroSchema parse(String source, List<ReferencedSchema> references, boolean isNew) {
        AvroTexts.Result parsed = AvroTexts.parse(source, references, isNew);
        // The stored text must parse again, and can be longer than the source.
        SchemaLimits.checkSize(parsed.text(), references);
        return new AvroSchema(parsed.schema(), parsed.text(), references);
    }

    @Override
    public String format() {
        return SchemaFormat.AVRO;
    }

    @Override
    public String text() {
        return text;
    }

    /** The library prints each type at its first use. A schema that is too deep in this form has no twin without references. */
    @Override
    public Optional<String> resolvedIdentity() {
        try {
            return Optional.of(
                    Parsing.guarded(() -> Digest.of(JsonWriter.sorted(JsonReader.schema(schema.toString())))));
        } catch (SchemaException _) {
            return Optional.empty();
        }
    }

    /** The library prints Avro's own attributes in a fixed order, and the other properties in the order in which it has read them. */
    @Override
    public ParsedSchema normalized() {
        return Parsing.guarded(() -> parse(JsonWriter.sorted(JsonReader.schema(text)), references, false));
    }

    @Override
    public List<Incompatibility> compareWith(ParsedSchema earlier, Direction direction) {
        if (!(earlier instanceof AvroSchema other)) {
            return List.of(Incompatibility.otherFormat(this, earlier));
        }
        return Findings.of(
                direction,
                findings -> new AvroComparison(findings)
                        .compare(findings.either(schema, other.schema), findings.either(other.schema, schema)));
    }

    @Override
    public byte[] encode(String json, Optional<String> message) {
        Records.checkNoMessage(message, format());
        return AvroEncoder.encode(schema, JsonReader.record(json));
    }

    @Override
    public Decoded decode(byte[] payload) {
        Records.checkLength(payload.length);
        return new Decoded(JsonWriter.compact(AvroDecoder.decode(schema, payload)), Optional.empty());
    }
}
