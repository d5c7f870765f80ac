package io.gokafka.cli.schema;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.schema.ParsedSchema;
import io.gokafka.api.schema.SchemaException;
import io.gokafka.api.schema.WireFormat;
import io.gokafka.cli.text.Decoding;
import io.gokafka.client.SchemaCodec;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the keys and values that begin with a schema id. A registry that does not answer fails the call, because bytes in the place of
 * JSON would look like a fault of the record. For one thread.
 */
public final class RecordDecoder {
    private static final int MOST_REMEMBERED = 10_000;

    /** An id may be imported while a topic is followed. */
    private static final long FORGOTTEN_AFTER_NANOS = Duration.ofSeconds(10).toNanos();

    private record Unusable(Decoding.Failed why, long since) {}

    private final Supplier<SchemaCodec> codec;
    private final Map<Integer, Unusable> unusable = new HashMap<>();

    /** The supplier is asked for each record that has an id, and returns the same codec each time. */
    public RecordDecoder(Supplier<SchemaCodec> codec) {
        this.codec = codec;
    }

    /** What a key or a value is. */
    public Decoding decode(byte @Nullable [] bytes) {
        int id = bytes == null ? 0 : WireFormat.schemaId(bytes).orElse(0);
        if (bytes == null || id == 0) { // small binary numbers begin with five zeros, and no schema has this id
            return Decoding.PLAIN;
        }
        Unusable known = unusable.get(id);
        if (known != null && System.nanoTime() - known.since() < FORGOTTEN_AFTER_NANOS) {
            return known.why();
        }
        try {
            ParsedSchema.Decoded decoded = codec.get().decode(bytes);
            return new Decoding.Json(id, decoded.json(), decoded.message());
        } catch (SchemaException.InvalidData e) {
            return new Decoding.Failed(id, "the bytes do not fit schema id " + id + ": " + e.getMessage());
        } catch (SchemaException e) {
            return remember(id, "schema id " + id + " cannot be read: " + e.getMessage());
        } catch (RequestException e) {
            if (e.code() != ErrorCode.UNKNOWN_SCHEMA && e.code() != ErrorCode.SUBJECT_DENIED) {
                throw e;
            }
            return remember(id, String.valueOf(e.getMessage()));
        }
    }

    private Decoding remember(int id, String reason) {
        if (unusable.size() >= MOST_REMEMBERED) {
            unusable.clear();
        }
        Decoding.Failed why = new Decoding.Failed(id, reason);
        unusable.put(id, new Unusable(why, System.nanoTime()));
        return why;
    }
}
