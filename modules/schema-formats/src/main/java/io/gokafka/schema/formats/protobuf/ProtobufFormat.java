package io.gokafka.schema.formats.protobuf;

import io.gokafka.api.schema.ParsedSchema;
import io.gokafka.api.schema.ReferencedSchema;
import io.gokafka.api.schema.SchemaException;
import io.gokafka.api.schema.SchemaFormat;
import io.gokafka.api.schema.SchemaLimits;
import io.gokafka.schema.formats.common.Excerpts;
import io.gokafka.schema.formats.common.Parsing;
import io.gokafka.schema.formats.common.UnusableSchema;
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
        return Parsing.guarded(() -> ProtobufSchema.parse(text, references, Strictness.NEW));
    }

    @Override
    public ParsedSchema parseRegistered(String text, List<ReferencedSchema> references) {
        SchemaLimits.checkSize(text, references);
        try {
            return Parsing.guarded(() -> ProtobufSchema.parse(text, references, Strictness.REGISTERED));
        } catch (SchemaException.InvalidSchema e) {
            if (!FileParser.isWellFormed(text)) {
                throw e;
            }
            return new UnusableSchema(PROTOBUF, text, Excerpts.reason(e));
        }
    }

    @Override
    public String portableText(String text) {
        try {
            String respelled = FileParser.respelled(text);
            return respelled.length() <= SchemaLimits.MAX_TEXT_LENGTH ? respelled : text;
        } catch (SchemaException _) {
            return text;
        }
    }
}
