package io.gokafka.api.schema;

import java.util.List;
import java.util.Optional;

/**
 * A valid schema, with its references resolved. Parsing costs far more than converting a record, so cache the object.
 *
 * <p><b>Lifecycle.</b> Immutable, with nothing to close.
 *
 * <p><b>Failure and threading.</b> As for {@link SchemaFormat}.
 */
public interface ParsedSchema {
    /** The {@link SchemaFormat#name} of the schema's format. */
    String format();

    /** The text that a registry stores and returns. Parsing this text with the same references gives the same text and identity. */
    String text();

    /** The text with line breaks and indentation, for display and line-by-line diffs. */
    String displayText();

    /**
     * A SHA-256 digest as 64 hexadecimal digits, for lookups. Different spellings of a schema have the same identity: whitespace, comments
     * and the serialized form do not affect it, but defaults and documentation strings do. The format and the references are not part of
     * it, so a registry must compare them separately.
     */
    String identity();

    /**
     * Like {@link #identity}, but also equal for a text that a client has parsed and printed in a different order. Protobuf schemas with
     * the same digest may have their nested messages at different positions, so it must not be used to choose a record's schema ID.
     */
    default String unorderedIdentity() {
        return identity();
    }

    /**
     * The schema for {@code normalize=true}, in which everything without a meaningful order is sorted. It reads and writes the same records
     * as this one.
     */
    ParsedSchema normalized();

    /**
     * Like {@link #normalized}, for a client that requests normalization itself. Confluent's Java serializer then does not count Protobuf
     * map entries, even though its text declares them.
     */
    default ParsedSchema normalizedByClient() {
        return normalized();
    }

    /**
     * A digest for finding a version of a subject that has a different {@link #identity} but reads and writes the same records. For Avro,
     * the digest covers the schema with its referenced types inlined. Empty if the identity alone finds all such versions.
     */
    default Optional<String> resolvedIdentity() {
        return Optional.empty();
    }

    /** The result of {@code format=serialized}: for Protobuf, a Base64-encoded {@code FileDescriptorProto}. Empty for other formats. */
    default Optional<String> serializedText() {
        return Optional.empty();
    }

    /**
     * Compares this new schema with an earlier version. For {@code FULL} compatibility, call it once per direction.
     *
     * @return empty if the schemas are compatible; otherwise at most {@link SchemaLimits#MAX_INCOMPATIBILITIES} reasons. A schema of
     *     another format gives {@link Incompatibility#otherFormat}.
     * @throws SchemaException.LimitExceeded if the comparison takes more than {@link SchemaLimits#MAX_STEPS}
     */
    List<Incompatibility> compareWith(ParsedSchema earlier, Direction direction);

    /** The full names of the messages that a record can be, with the default first. Empty for a format that has no such choice. */
    default List<String> messageNames() {
        return List.of();
    }

    /**
     * Which of {@link #messageNames} a record is. Only the bytes that identify the message need to be present.
     *
     * @throws SchemaException.InvalidData if they identify no message of the schema
     */
    default Optional<String> messageName(byte[] payload) {
        return Optional.empty();
    }

    /**
     * Converts one JSON value into a record's payload. Use {@link WireFormat#frame} to turn it into a key or value.
     *
     * @param message one of {@link #messageNames}, with or without its package; empty for the default
     * @return the bytes that follow the schema's ID. For Protobuf they begin with the message indexes.
     * @throws SchemaException.InvalidData if the text is not JSON, does not match the schema, or exceeds {@link SchemaLimits}
     */
    byte[] encode(String json, Optional<String> message);

    /**
     * Converts a record's payload into JSON. {@link #encode} accepts the result.
     *
     * @param payload the result of {@link WireFormat#payload}; not modified
     * @throws SchemaException.InvalidData if the bytes do not match the schema, or exceed {@link SchemaLimits}
     */
    Decoded decode(byte[] payload);

    /** Which of two versions reads the records of the other. */
    enum Direction {
        /** The new schema reads records that were written with the earlier schema. */
        BACKWARD,
        /** The earlier schema reads records that are written with the new schema. */
        FORWARD
    }

    /**
     * A record as JSON.
     *
     * @param json one JSON value on one line. Its numbers are exact, so a reader must not convert them to {@code double}.
     * @param message which of {@link #messageNames} the record is
     */
    record Decoded(String json, Optional<String> message) {}
}
