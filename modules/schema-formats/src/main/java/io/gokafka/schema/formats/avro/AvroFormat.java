package io.gokafka.schema.formats.avro;

import io.gokafka.api.schema.ParsedSchema;
import io.gokafka.api.schema.ReferencedSchema;
import io.gokafka.api.schema.SchemaException;
import io.gokafka.api.schema.SchemaFormat;
import java.util.List;

/** The schema type {@code AVRO}. */
public final class AvroFormat implements SchemaFormat {
    /** For {@link java.util.ServiceLoader}. */
    public AvroFormat() {}

    @Override
    public String name() {
        return AVRO;
    }

    @Override
    public ParsedSchema parse(String text, List<ReferencedSchema> references) {
        throw new SchemaException.UnknownFormat("this build cannot parse the schema type " + name());
    }
}
