package io.gokafka.api.schema;

import io.gokafka.api.record.Header;
import io.gokafka.api.record.Record;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A key or value that identifies its schema, either in a prefix (see {@link WireFormat}) or in a record header. The header holds the byte 1
 * and a GUID, or the byte 0 and an ID, followed by any Protobuf message indexes. As in Confluent's deserializers, a header takes precedence
 * over a prefix.
 *
 * <p>An instance shares the bytes that it was created from, and never changes a buffer's position. Thread-safe.
 */
public final class FramedBytes {
    /** The header that names the schema of a record's key. */
    public static final String KEY_HEADER = "__key_schema_id";

    /** The header that names the schema of a record's value. */
    public static final String VALUE_HEADER = "__value_schema_id";

    private static final byte GUID_MAGIC = 1;
    private static final int GUID_LENGTH = 1 + 2 * Long.BYTES;
    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    private final SchemaKey schema;
    private final ByteBuffer head;
    private final ByteBuffer tail;

    private FramedBytes(SchemaKey schema, ByteBuffer named, int nameLength, ByteBuffer tail) {
        this.schema = schema;
        this.head = named.slice(named.position() + nameLength, named.remaining() - nameLength);
        this.tail = tail;
    }

    /** A record's key; empty if it is null or identifies no schema. */
    public static Optional<FramedBytes> ofKey(Record record) {
        return of(record.key(), KEY_HEADER, record.headers());
    }

    /** A record's value; empty if it is null or identifies no schema. */
    public static Optional<FramedBytes> ofValue(Record record) {
        return of(record.value(), VALUE_HEADER, record.headers());
    }

    private static Optional<FramedBytes> of(byte @Nullable [] bytes, String headerName, List<Header> headers) {
        byte[] last = null;
        for (Header header : headers) {
            if (header.key().equals(headerName)) {
                last = header.value();
            }
        }
        return bytes == null
                ? Optional.empty()
                : of(ByteBuffer.wrap(bytes), last == null ? null : ByteBuffer.wrap(last));
    }

    /**
     * Wraps the remaining bytes of a key or value; empty if neither they nor the header identify a schema. No schema has ID 0, which is how
     * small binary numbers begin.
     *
     * @param header the value of the last {@link #KEY_HEADER} or {@link #VALUE_HEADER}; null if the record has none
     */
    public static Optional<FramedBytes> of(ByteBuffer bytes, @Nullable ByteBuffer header) {
        if (header == null) {
            return byId(bytes, NOTHING);
        }
        if (header.remaining() >= GUID_LENGTH && header.get(header.position()) == GUID_MAGIC) {
            ByteBuffer bits = header.slice(header.position() + 1, GUID_LENGTH - 1);
            UUID guid = new UUID(bits.getLong(), bits.getLong());
            return Optional.of(new FramedBytes(SchemaKey.of(guid), header, GUID_LENGTH, bytes.slice()));
        }
        return byId(header, bytes.slice()).or(() -> byId(bytes, NOTHING));
    }

    private static Optional<FramedBytes> byId(ByteBuffer named, ByteBuffer tail) {
        int id = WireFormat.schemaId(named).orElse(0);
        return id == 0
                ? Optional.empty()
                : Optional.of(new FramedBytes(SchemaKey.of(id), named, WireFormat.HEADER_LENGTH, tail));
    }

    /** The schema's ID or GUID. */
    public SchemaKey schema() {
        return schema;
    }

    /** The bytes after the ID or GUID. For Protobuf, they begin with the message indexes. */
    public ByteBuffer afterSchema() {
        return head.duplicate();
    }

    /** A copy of the payload, for {@link ParsedSchema#decode}. */
    public byte[] payload() {
        return ByteBuffer.allocate(head.remaining() + tail.remaining())
                .put(head.duplicate())
                .put(tail.duplicate())
                .array();
    }
}
