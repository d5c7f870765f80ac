package io.gokafka.cli.schema;

import io.gokafka.api.record.Record;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.schema.FramedBytes;
import io.gokafka.api.schema.ParsedSchema;
import io.gokafka.api.schema.SchemaException;
import io.gokafka.api.schema.SchemaKey;
import io.gokafka.broker.search.DataFormat;
import io.gokafka.cli.text.Decoding;
import io.gokafka.client.SchemaCodec;
import io.gokafka.common.time.Deadline;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decodes keys and values in the user's chosen formats. If the registry does not respond, the call fails, because raw bytes instead of JSON
 * would suggest that the record is bad. Not thread-safe.
 */
public final class RecordDecoder {
    private static final int MAX_REMEMBERED = 10_000;

    /** A missing ID may be imported while a topic is being followed. */
    private static final Duration RETRY_AFTER = Duration.ofSeconds(10);

    private record Unusable(Decoding.Failed why, Deadline retry) {}

    private final Supplier<SchemaCodec> codec;
    private final Optional<DataFormat> keys;
    private final Optional<DataFormat> values;
    private final Map<SchemaKey, Unusable> unusable = new HashMap<>();

    /**
     * The supplier is called for each record with a schema ID, and always returns the same codec. Without a format, bytes are not decoded.
     */
    public RecordDecoder(Supplier<SchemaCodec> codec, Optional<DataFormat> keys, Optional<DataFormat> values) {
        this.keys = keys;
        this.values = values;
        this.codec = codec;
    }

    /** Decodes a record's key. */
    public Decoding key(Record record) {
        return keys.map(format -> decode(format, record.key(), FramedBytes.ofKey(record)))
                .orElse(new Decoding.Plain());
    }

    /** Decodes a record's value. */
    public Decoding value(Record record) {
        return values.map(format -> decode(format, record.value(), FramedBytes.ofValue(record)))
                .orElse(new Decoding.Plain());
    }

    private Decoding decode(DataFormat format, byte @Nullable [] bytes, Optional<FramedBytes> framed) {
        if (bytes == null) {
            return new Decoding.Plain();
        }
        if (!format.usesSchemas()) {
            try {
                return new Decoding.Scalar(format.decode(bytes));
            } catch (IllegalArgumentException e) {
                return new Decoding.Mismatch(String.valueOf(e.getMessage()));
            }
        }
        Decoding decoding = framed.map(this::bySchema).orElse(new Decoding.Plain());
        return format == DataFormat.AUTO && decoding.text().isEmpty()
                ? DataFormat.guess(bytes).<Decoding>map(Decoding.Scalar::new).orElse(decoding)
                : decoding;
    }

    private Decoding bySchema(FramedBytes bytes) {
        SchemaKey schema = bytes.schema();
        Unusable known = unusable.get(schema);
        if (known != null && !known.retry().passed()) {
            return known.why();
        }
        try {
            ParsedSchema.Decoded decoded = codec.get().decode(bytes);
            return new Decoding.Json(codec.get().id(schema), decoded.json(), decoded.message());
        } catch (SchemaException.InvalidData e) {
            return new Decoding.Failed(schema, "the data does not match schema " + schema + ": " + e.getMessage());
        } catch (SchemaException e) {
            return remember(schema, "cannot read schema " + schema + ": " + e.getMessage());
        } catch (RequestException e) {

            if (e.code() != ErrorCode.UNKNOWN_SCHEMA && e.code() != ErrorCode.SUBJECT_DENIED) {
                throw e;
            }
            return remember(schema, String.valueOf(e.getMessage()));
        }
    }

    private Decoding remember(SchemaKey schema, String reason) {
        if (unusable.size() >= MAX_REMEMBERED) {
            unusable.clear();
        }
        Decoding.Failed why = new Decoding.Failed(schema, reason);
        unusable.put(schema, new Unusable(why, Deadline.in(RETRY_AFTER)));
        return why;
    }
}
