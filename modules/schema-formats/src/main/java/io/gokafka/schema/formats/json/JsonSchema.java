package io.gokafka.schema.formats.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.gokafka.api.schema.Incompatibility;
import io.gokafka.api.schema.ParsedSchema;
import io.gokafka.api.schema.ReferencedSchema;
import io.gokafka.api.schema.SchemaException;
import io.gokafka.api.schema.SchemaFormat;
import io.gokafka.api.schema.SchemaLimits;
import io.gokafka.schema.formats.common.Excerpts;
import io.gokafka.schema.formats.common.FieldPath;
import io.gokafka.schema.formats.common.Findings;
import io.gokafka.schema.formats.common.JsonReader;
import io.gokafka.schema.formats.common.JsonTextSchema;
import io.gokafka.schema.formats.common.JsonWriter;
import io.gokafka.schema.formats.common.Records;
import io.gokafka.schema.formats.common.UnusableSchema;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** A parsed JSON Schema. Its text is the source without spaces. A record's payload is JSON in UTF-8. */
final class JsonSchema implements JsonTextSchema {
    private static final long MAX_STEPS_OF_A_RECORD = 10L * SchemaLimits.MAX_RECORD_VALUES;

    private final String text;
    private final Subschema root;

    private JsonSchema(String text, Subschema root) {
        this.text = text;
        this.root = root;
    }

    static JsonSchema parse(String source, List<ReferencedSchema> references) {
        JsonNode tree = JsonReader.schema(source);
        String text = JsonWriter.compact(tree);
        SchemaLimits.checkSize(text, references);
        return new JsonSchema(text, Resolver.resolve(source, tree, references));
    }

    @Override
    public String format() {
        return SchemaFormat.JSON;
    }

    @Override
    public String text() {
        return text;
    }

    @Override
    public ParsedSchema normalized() {
        return new JsonSchema(JsonWriter.sorted(JsonReader.schema(text)), root);
    }

    @Override
    public List<Incompatibility> compareWith(ParsedSchema earlier, Direction direction) {
        if (!(earlier instanceof JsonSchema other)) {
            return UnusableSchema.notComparable(this, earlier);
        }
        return Findings.of(
                direction,
                findings -> new JsonComparison(findings)
                        .compare(
                                findings.either(root, other.root),
                                Writes.of(findings.either(other.root, root)),
                                FieldPath.ROOT.field("$")));
    }

    @Override
    public byte[] encode(String json, Optional<String> message) {
        Records.checkNoMessage(message, format());
        JsonNode value = JsonReader.record(json);
        try {
            Validator.firstViolation(root, value, Effort.forRecord(MAX_STEPS_OF_A_RECORD))
                    .ifPresent(JsonSchema::refuse);
        } catch (SchemaException.LimitExceeded e) {
            throw FieldPath.ROOT.invalid(Excerpts.reason(e));
        }
        byte[] payload = compact(value).getBytes(StandardCharsets.UTF_8);
        Records.checkLength(payload.length);
        return payload;
    }

    @Override
    public Decoded decode(byte[] payload) {
        Records.checkLength(payload.length);
        JsonNode value = JsonReader.record(Records.utf8(ByteBuffer.wrap(payload), FieldPath.ROOT));
        certainViolation(value).ifPresent(JsonSchema::refuse);
        return new Decoded(compact(value), Optional.empty());
    }

    /** Empty also for a record that cannot be judged, so that such a record is shown. */
    private Optional<Validator.Violation> certainViolation(JsonNode value) {
        Effort effort = Effort.forRecord(MAX_STEPS_OF_A_RECORD);
        try {
            return Validator.firstViolation(root, value, effort).filter(_ -> !effort.hasSkippedPatterns());
        } catch (SchemaException.LimitExceeded _) {
            return Optional.empty();
        }
    }

    private static void refuse(Validator.Violation violation) {
        throw violation.path().invalid(violation.problem());
    }

    /** The record without spaces. */
    private static String compact(JsonNode value) {
        return escapeLoneSurrogates(JsonWriter.compact(value));
    }

    /** UTF-8 cannot hold half of a surrogate pair, but JSON can spell it. */
    private static String escapeLoneSurrogates(String json) {
        if (Records.isUnicode(json)) {
            return json;
        }
        StringBuilder escaped = new StringBuilder();
        json.codePoints().forEach(c -> {
            if (Character.getType(c) == Character.SURROGATE) {
                escaped.append("\\u").append(Integer.toHexString(c));
            } else {
                escaped.appendCodePoint(c);
            }
        });
        return escaped.toString();
    }
}
