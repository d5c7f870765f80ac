package io.gokafka.cli.text;

import io.gokafka.api.schema.SchemaKey;
import io.gokafka.broker.search.DataFormat;
import java.util.Optional;

/** The result of decoding a key or value. */
public sealed interface Decoding {

    /** The bytes have no schema ID, or are null. */
    record Plain() implements Decoding {}

    /**
     * The bytes match their schema.
     *
     * @param json one JSON value on one line
     * @param message the message type within a Protobuf schema
     */
    record Json(int schemaId, String json, Optional<String> message) implements Decoding {}

    /** The bytes refer to a schema, but could not be decoded with it. */
    record Failed(SchemaKey schema, String reason) implements Decoding {}

    /** The bytes match a format that has no schema. */
    record Scalar(DataFormat.Formatted content) implements Decoding {}

    /** The bytes do not match the user's chosen format. */
    record Mismatch(String reason) implements Decoding {}

    /** The decoded form, which is printed and searched. */
    default Optional<String> text() {
        return switch (this) {
            case Json decoded -> Optional.of(decoded.json());
            case Scalar scalar -> Optional.of(scalar.content().text());
            case Plain _, Failed _, Mismatch _ -> Optional.empty();
        };
    }

    /** Why decoding failed, if it did. */
    default Optional<String> problem() {
        return switch (this) {
            case Failed failed -> Optional.of(failed.reason());
            case Mismatch mismatch -> Optional.of(mismatch.reason());
            case Plain _, Json _, Scalar _ -> Optional.empty();
        };
    }
}
