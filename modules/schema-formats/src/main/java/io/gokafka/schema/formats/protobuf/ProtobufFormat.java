package io.gokafka.schema.formats.protobuf;

import io.gokafka.api.schema.ParsedSchema;
import io.gokafka.api.schema.ReferencedSchema;
import io.gokafka.api.schema.SchemaException;
import io.gokafka.api.schema.SchemaFormat;
import java.util.List;

/** The schema type {@code PROTOBUF}. */
public final class ProtobufFormat implements SchemaFormat {
    /** For {@link java.util.ServiceLoader}. */
    public ProtobufFormat() {}

    @Override
    public String name() {
        return PROTOBUF;
    }

    @Override
    public ParsedSchema parse(String text, List<ReferencedSchema> references) {
        throw new SchemaException.UnknownFormat("this build cannot parse the schema type " + name());
    }
}
