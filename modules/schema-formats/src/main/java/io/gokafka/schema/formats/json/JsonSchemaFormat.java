package io.gokafka.schema.formats.json;

import io.gokafka.api.schema.ParsedSchema;
import io.gokafka.api.schema.ReferencedSchema;
import io.gokafka.api.schema.SchemaException;
import io.gokafka.api.schema.SchemaFormat;
import java.util.List;

/** The schema type {@code JSON}. */
public final class JsonSchemaFormat implements SchemaFormat {
    /** For {@link java.util.ServiceLoader}. */
    public JsonSchemaFormat() {}

    @Override
    public String name() {
        return JSON;
    }

    @Override
    public ParsedSchema parse(String text, List<ReferencedSchema> references) {
        throw new SchemaException.UnknownFormat("this build cannot parse the schema type " + name());
    }
}
