package io.gokafka.client;

import io.gokafka.api.request.DescribeSchema;
import io.gokafka.api.schema.FramedBytes;
import io.gokafka.api.schema.ParsedSchema;
import io.gokafka.api.schema.SchemaException;
import io.gokafka.api.schema.SchemaFormats;
import io.gokafka.api.schema.SchemaKey;
import io.gokafka.api.schema.WireFormat;
import java.util.LinkedHashMap;
import java.util.Optional;

/**
 * Converts between JSON and keys or values in Confluent's wire format. The first use of an ID queries the registry, so it may block and
 * fail like the methods of {@link Schemas}. JSON or bytes that do not match their schema cause a {@link SchemaException.InvalidData}, which
 * names the field.
 *
 * <p><b>Threading.</b> Thread-safe.
 *
 * {@snippet :
 * String roundTrip(GokafkaClient client) {
 *     SchemaCodec codec = client.schemas().codec(SchemaFormats.onClassPath());
 *     int id = client.schemas().latest("orders-value").version().id();
 *     byte[] value = codec.encode(id, "{\"item\":\"tea\"}", Optional.empty());
 *     return codec.decode(value).json();
 * }
 * }
 */
public final class SchemaCodec {
    private static final int MAX_CACHED = 1000;

    private final Schemas schemas;
    private final SchemaFormats formats;

    /** In least recently used order. */
    private final LinkedHashMap<SchemaKey, Known> cache = new LinkedHashMap<>(16, 0.75f, true);

    private record Known(int id, ParsedSchema schema) {}

    SchemaCodec(Schemas schemas, SchemaFormats formats) {
        this.schemas = schemas;
        this.formats = formats;
    }

    /**
     * Encodes one JSON value as a key or value.
     *
     * @param message the message of a Protobuf schema to use; empty for the first one, and for other formats
     */
    public byte[] encode(int id, String json, Optional<String> message) {
        return WireFormat.frame(id, schema(id).encode(json, message));
    }

    /** Decodes a key or value to JSON. Use {@link WireFormat#schemaId(byte[])} to check first whether the bytes have a schema ID. */
    public ParsedSchema.Decoded decode(byte[] framed) {
        return schema(WireFormat.schemaId(framed).orElseThrow()).decode(WireFormat.payload(framed));
    }

    /** Decodes a key or value to JSON, even if its schema is identified by a record header. */
    public ParsedSchema.Decoded decode(FramedBytes framed) {
        return known(framed.schema()).schema().decode(framed.payload());
    }

    /** The ID of the schema that a record names. */
    public int id(SchemaKey key) {
        return key.guid().isEmpty() ? key.id() : known(key).id();
    }

    /** The parsed schema with this ID. */
    public ParsedSchema schema(int id) {
        return known(SchemaKey.of(id)).schema();
    }

    private Known known(SchemaKey key) {
        synchronized (cache) {
            Known known = cache.get(key);
            if (known != null) {
                return known;
            }
        }
        DescribeSchema.Result found = schemas.describe(key);
        Known parsed = new Known(found.id(), found.schema().parseRegistered(formats, found.dependencies()));
        synchronized (cache) {
            cache.put(key, parsed);
            if (cache.size() > MAX_CACHED) {
                cache.pollFirstEntry();
            }
        }
        return parsed;
    }
}
