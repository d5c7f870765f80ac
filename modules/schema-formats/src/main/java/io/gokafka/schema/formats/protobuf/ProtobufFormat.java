package io.gokafka.schema.formats.protobuf;

import io.gokafka.api.schema.ParsedSchema;
import io.gokafka.api.schema.ReferencedSchema;
import io.gokafka.api.schema.SchemaFormat;
import io.gokafka.api.schema.SchemaLimits;
import io.gokafka.schema.formats.common.Parsing;
import java.util.List;

/** The schema type {@code PROTOBUF}. A schema is the text of a {@code .proto} file, or its {@code FileDescriptorProto} in Base64. */
public final class ProtobufFormat implements SchemaFormat {
    /** For {@link java.util.ServiceLoader}. */
    public ProtobufFormat() {}

    @Override
    public String name() {
        return PROTOBUF;
    }

    @Override
    public ParsedSchema parse(String text, List<ReferencedSchema> references) {
        SchemaLimits.checkSize(text, references);
        return Parsing.guarded(() -> ProtobufSchema.parse(text, references));
    }
}
