package io.gokafka.schema.formats.avro;

import io.gokafka.api.schema.ParsedSchema;
import io.gokafka.api.schema.ReferencedSchema;
import io.gokafka.api.schema.SchemaFormat;
import io.gokafka.api.schema.SchemaLimits;
import io.gokafka.schema.formats.common.Parsing;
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
        SchemaLimits.checkSize(text, references);
        return Parsing.guarded(() -> AvroSchema.parse(text, List.copyOf(references), true));
    }

    @Override
    public ParsedSchema parseRegistered(String text, List<ReferencedSchema> references) {
        SchemaLimits.checkSize(text, references);
        return Parsing.guarded(() -> AvroSchema.parse(text, List.copyOf(references), false));
    }
}
