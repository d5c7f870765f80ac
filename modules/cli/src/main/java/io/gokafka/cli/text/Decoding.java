package io.gokafka.cli.text;

import io.gokafka.api.schema.SchemaKey;
import java.util.Optional;

/** What became of a key or a value that was to be decoded by its schema. */
public sealed interface Decoding {
    /** The only {@link Plain} that is needed. */
    Decoding PLAIN = new Plain();

    /** The bytes have no schema id, or are null. */
    record Plain() implements Decoding {}

    /**
     * The bytes fit their schema.
     *
     * @param json one JSON value on one line
     * @param message which message of a Protobuf schema the bytes are
     */
    record Json(int schemaId, String json, Optional<String> message) implements Decoding {}

    /** The bytes name a schema, and stay bytes. */
    record Failed(SchemaKey schema, String reason) implements Decoding {}
}
