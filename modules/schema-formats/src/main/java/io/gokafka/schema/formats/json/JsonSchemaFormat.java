package io.gokafka.schema.formats.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.gokafka.api.schema.ParsedSchema;
import io.gokafka.api.schema.ReferencedSchema;
import io.gokafka.api.schema.SchemaException;
import io.gokafka.api.schema.SchemaFormat;
import io.gokafka.api.schema.SchemaLimits;
import io.gokafka.schema.formats.common.Excerpts;
import io.gokafka.schema.formats.common.JsonReader;
import io.gokafka.schema.formats.common.JsonWriter;
import io.gokafka.schema.formats.common.Parsing;
import io.gokafka.schema.formats.common.UnusableSchema;
import java.util.List;

/** The schema type {@code JSON}: JSON Schema, from draft 4 to draft 2020-12. */
public final class JsonSchemaFormat implements SchemaFormat {
    /** For {@link java.util.ServiceLoader}. */
    public JsonSchemaFormat() {}

    @Override
    public String name() {
        return JSON;
    }

    @Override
    public ParsedSchema parse(String text, List<ReferencedSchema> references) {
        SchemaLimits.checkSize(text, references);
        return Parsing.guarded(() -> JsonSchema.parse(text, List.copyOf(references)));
    }

    /** Confluent's registry fetches a {@code $ref} that is no reference, and ignores some keywords that are wrong. */
    @Override
    public ParsedSchema parseRegistered(String text, List<ReferencedSchema> references) {
        try {
            return parse(text, references);
        } catch (SchemaException.InvalidSchema e) {
            JsonNode tree = JsonReader.schema(text);
            if (!tree.isObject()) {
                throw e;
            }
            return new UnusableSchema(JSON, JsonWriter.compact(tree), Excerpts.reason(e));
        }
    }
}
