package io.gokafka.cli.text;

import io.gokafka.api.schema.SchemaKey;
import io.gokafka.broker.search.DataFormat;
import java.util.Optional;

/** What became of a key or a value that was to be decoded. */
public sealed interface Decoding {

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

    /** The bytes fit a format without a schema. */
    record Scalar(DataFormat.Formatted content) implements Decoding {}

    /** The bytes do not fit the format that the user has chosen, and stay bytes. */
    record Misfit(String reason) implements Decoding {}

    /** The decoded form, which is printed and searched. */
    default Optional<String> text() {
        return switch (this) {
            case Json decoded -> Optional.of(decoded.json());
            case Scalar scalar -> Optional.of(scalar.content().text());
            case Plain _, Failed _, Misfit _ -> Optional.empty();
        };
    }

    /** Why the bytes are not decoded, although they should be. */
    default Optional<String> problem() {
        return switch (this) {
            case Failed failed -> Optional.of(failed.reason());
            case Misfit misfit -> Optional.of(misfit.reason());
            case Plain _, Json _, Scalar _ -> Optional.empty();
        };
    }
}
