package io.gokafka.api.schema;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.OptionalInt;

/**
 * Confluent's framing of a key or a value: a zero byte, the schema's ID in four bytes (big-endian), and the payload. Protobuf's message
 * indexes are part of the payload, so {@link ParsedSchema} reads and writes them. This class needs no plugin.
 */
public final class WireFormat {
    /** The bytes before the payload. */
    public static final int HEADER_LENGTH = 5;

    private static final byte MAGIC = 0;

    private WireFormat() {}

    /** The ID of a framed key or value. Empty when the bytes are too short, do not begin with zero, or have a negative ID. */
    public static OptionalInt schemaId(byte[] framed) {
        return schemaId(ByteBuffer.wrap(framed));
    }

    /** Like {@link #schemaId(byte[])}, for a buffer's remaining bytes. Its position does not change. */
    public static OptionalInt schemaId(ByteBuffer framed) {
        int start = framed.position();
        if (framed.remaining() < HEADER_LENGTH || framed.get(start) != MAGIC) {
            return OptionalInt.empty();
        }
        int id = 0;
        for (int i = 1; i < HEADER_LENGTH; i++) {
            id = (id << 8) | (framed.get(start + i) & 0xff);
        }
        return id < 0 ? OptionalInt.empty() : OptionalInt.of(id);
    }

    /**
     * A copy of the bytes after the ID.
     *
     * @throws SchemaException.InvalidData when the bytes have no {@link #schemaId}
     */
    public static byte[] payload(byte[] framed) {
        if (schemaId(framed).isEmpty()) {
            throw new SchemaException.InvalidData("", "the data does not start with a zero magic byte and a schema ID");
        }
        return Arrays.copyOfRange(framed, HEADER_LENGTH, framed.length);
    }

    /**
     * Frames a payload as a key or value.
     *
     * @throws IllegalArgumentException when the ID is negative
     */
    public static byte[] frame(int schemaId, byte[] payload) {
        if (schemaId < 0) {
            throw new IllegalArgumentException("schema ID must be at least 0, not " + schemaId);
        }
        return ByteBuffer.allocate(HEADER_LENGTH + payload.length)
                .put(MAGIC)
                .putInt(schemaId)
                .put(payload)
                .array();
    }
}
