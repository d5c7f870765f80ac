package io.gokafka.api.schema;

import java.util.List;
import java.util.Optional;

/**
 * A valid schema, with its references resolved. Parsing costs far more than one record's conversion, so keep the object in a cache.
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

    /** The text with line breaks and indentation, for people and for line-by-line differences. */
    String displayText();

    /**
     * A SHA-256 digest in 64 hexadecimal digits, for look-ups. Spellings of one schema have one identity: spaces, comments and the
     * serialized form make no difference. Defaults and documentation strings do. The format and the references are not part of the
     * identity, so a registry compares them as well.
     */
    String identity();

    /**
     * As {@link #identity}, but also equal for a text that a client has parsed and printed in an order of its own. Protobuf schemas with
     * one such digest may have their nested messages at other positions, so the digest must not choose the id of a record.
     */
    default String unorderedIdentity() {
        return identity();
    }

    /** The schema for {@code normalize=true}: what has no meaningful order is sorted. Both schemas read and write the same records. */
    ParsedSchema normalized();

    /**
     * As {@link #normalized}, for a client that asks for the normalization itself. Confluent's Java serializer then counts no entry of a
     * Protobuf map, although its text declares the entries.
     */
    default ParsedSchema normalizedByClient() {
        return normalized();
    }

    /**
     * A digest for finding a version of a subject that has another {@link #identity}, and reads and writes the same records. For Avro, the
     * digest covers the schema with its referenced types written out. Empty when the identity alone finds all such versions.
     */
    default Optional<String> resolvedIdentity() {
        return Optional.empty();
    }

    /** The answer to {@code format=serialized}: a {@code FileDescriptorProto} in Base64 for Protobuf. Empty for the other formats. */
    default Optional<String> serializedText() {
        return Optional.empty();
    }

    /**
     * Compares this schema, the new one, with an earlier version. For the level {@code FULL}, call it with both directions.
     *
     * @return empty when the schemas are compatible, else at most {@link SchemaLimits#MAX_INCOMPATIBILITIES} reasons. A schema of another
     *     format gives {@link Incompatibility#otherFormat}.
     * @throws SchemaException.LimitExceeded when the comparison takes more than {@link SchemaLimits#MAX_STEPS}
     */
    List<Incompatibility> compareWith(ParsedSchema earlier, Direction direction);

    /** The full names of the messages that a record can be, with the default first. Empty for a format that has no such choice. */
    default List<String> messageNames() {
        return List.of();
    }

    /**
     * Which of {@link #messageNames} a record is. Only the bytes that name the message need to be there.
     *
     * @throws SchemaException.InvalidData when the bytes name no message of the schema
     */
    default Optional<String> messageName(byte[] payload) {
        return Optional.empty();
    }

    /**
     * Converts one JSON value into a record's payload. {@link WireFormat#frame} makes the key or the value of the payload.
     *
     * @param message one of {@link #messageNames}, with or without its package; empty for the default
     * @return the bytes that follow the schema's id. For Protobuf they begin with the message indexes.
     * @throws SchemaException.InvalidData when the text is not JSON, does not fit the schema, or is beyond {@link SchemaLimits}
     */
    byte[] encode(String json, Optional<String> message);

    /**
     * Converts a record's payload into JSON. {@link #encode} accepts the result.
     *
     * @param payload the result of {@link WireFormat#payload}; not changed
     * @throws SchemaException.InvalidData when the bytes do not fit the schema, or are beyond {@link SchemaLimits}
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
