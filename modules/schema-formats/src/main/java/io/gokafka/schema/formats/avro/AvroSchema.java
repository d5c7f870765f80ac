package io.gokafka.schema.formats.avro;

import com.fasterxml.jackson.databind.JsonNode;
import io.gokafka.api.schema.Incompatibility;
import io.gokafka.api.schema.ParsedSchema;
import io.gokafka.api.schema.ReferencedSchema;
import io.gokafka.api.schema.SchemaFormat;
import io.gokafka.api.schema.SchemaLimits;
import io.gokafka.schema.formats.common.Digest;
import io.gokafka.schema.formats.common.Findings;
import io.gokafka.schema.formats.common.JsonReader;
import io.gokafka.schema.formats.common.JsonWriter;
import io.gokafka.schema.formats.common.Parsing;
import io.gokafka.schema.formats.common.Records;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.avro.Schema;

/** A parsed Avro schema. Its text is what Avro's library prints, with referenced types by name. */
final class AvroSchema implements ParsedSchema {
    private final Schema schema;
    private final String text;
    private final List<ReferencedSchema> references;

    private AvroSchema(Schema schema, String text, List<ReferencedSchema> references) {
        this.schema = schema;
        this.text = text;
        this.references = references;
    }

    static AvroSchema parse(String source, List<ReferencedSchema> references) {
        Set<String> defined = new HashSet<>();
        // Defaults stay unchecked, as in Confluent's registry, where many schemas have a wrong one.
        Schema.Parser parser = new Schema.Parser(new RecursiveTypes(defined)).setValidateDefaults(false);
        for (ReferencedSchema reference : references) {
            Parsing.inReference(
                    reference.name(),
                    () -> Parsing.guarded(() -> parser.parseInternal(checked(reference.text(), defined, true))));
        }
        Set<String> referenced = Set.copyOf(defined);
        Schema schema = parser.parseInternal(checked(source, defined, false));
        String text = print(
                schema,
                parser.getTypes().values().stream()
                        .filter(type -> referenced.contains(type.getFullName()))
                        .toList());
        // The stored text must parse again, and can be longer than the source.
        SchemaLimits.checkSize(text, references);
        return new AvroSchema(schema, text, references);
    }

    private static String checked(String source, Set<String> defined, boolean isReference) {
        JsonNode tree = JsonReader.schema(source);
        AvroSyntax.check(source, tree, defined, isReference);
        return source;
    }

    @SuppressWarnings("deprecation") // the library has no other way to print a type by its name
    private static String print(Schema schema, List<Schema> referenced) {
        return schema.toString(referenced, false);
    }

    @Override
    public String format() {
        return SchemaFormat.AVRO;
    }

    @Override
    public String text() {
        return text;
    }

    @Override
    public String displayText() {
        return JsonWriter.indented(JsonReader.schema(text));
    }

    @Override
    public String identity() {
        return Digest.of(text);
    }

    /** The library prints Avro's own attributes in a fixed order, and the other properties in the order in which it has read them. */
    @Override
    public ParsedSchema normalized() {
        return Parsing.guarded(() -> parse(JsonWriter.sorted(JsonReader.schema(text)), references));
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
