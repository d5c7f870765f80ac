package io.gokafka.schema.formats.common;

import io.gokafka.api.schema.ParsedSchema;

/** A schema whose text is JSON without spaces, as in Avro and JSON Schema. Equal texts are the same schema. */
public interface JsonTextSchema extends ParsedSchema {
    @Override
    default String displayText() {
        return JsonWriter.indented(JsonReader.schema(text()));
    }

    @Override
    default String identity() {
        return Digest.of(text());
    }
}
