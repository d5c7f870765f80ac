package io.gokafka.schema.formats.json;

import io.gokafka.api.schema.ParsedSchema;
import io.gokafka.api.schema.ReferencedSchema;
import io.gokafka.api.schema.SchemaFormat;
import io.gokafka.api.schema.SchemaLimits;
import io.gokafka.schema.formats.common.Parsing;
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
}
