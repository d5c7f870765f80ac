package io.gokafka.broker.feature.validation;

import io.gokafka.api.record.InvalidBatchException;
import io.gokafka.api.record.RawRecord;
import io.gokafka.api.record.RawRecords;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.Varint;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.schema.FramedBytes;
import io.gokafka.api.schema.SchemaKey;
import io.gokafka.api.schema.SchemaLimits;
import io.gokafka.broker.partition.read.Decompression;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Determines which schemas a batch's records use. Null keys and values use none. Each method throws {@link RequestException} with {@code
 * INVALID_RECORD} if the records cannot be read.
 *
 * @param parts the parts to read
 * @param protobufKeys the schemas whose message indexes are also read
 */
record UsedSchemas(RecordBatch batch, List<RecordPart> parts, Set<SchemaKey> protobufKeys) {
    /** The registry's IDs start at 1. */
    static final SchemaKey NO_ID = SchemaKey.of(0);

    /** Bounds the memory, and the number of registry lookups. */
    static final int MAX_SCHEMAS = 1000;

    /** A message path that no schema has. */
    private static final List<Integer> MALFORMED = List.of(-1);

    /**
     * What a key or a value says about its schema.
     *
     * @param schema {@link #NO_ID} when neither the bytes nor a header name a schema
     * @param message the path to a Protobuf message; empty for the first message, and when the path was not read
     */
    record Use(RecordPart part, SchemaKey schema, List<Integer> message) {}

    /** The distinct uses, in record order. */
    Set<Use> all() {
        return read(records -> {
            Set<Use> uses = new LinkedHashSet<>();
            for (RawRecord record : records) {
                for (RecordPart part : parts) {
                    Use use = use(record, part);
                    if (use != null && uses.add(use) && uses.size() > MAX_SCHEMAS) {
                        throw new RequestException(
                                ErrorCode.INVALID_RECORD,
                                "the batch uses more than " + MAX_SCHEMAS + " schemas; send smaller batches");
                    }
                }
            }
            return uses;
        });
    }

    /** The zero-based indexes of the records with a use. */
    List<Integer> recordsWith(Use wanted) {
        return read(records -> {
            List<Integer> found = new ArrayList<>();
            int index = 0;
            for (RawRecord record : records) {
                if (wanted.equals(use(record, wanted.part()))) {
                    found.add(index);
                }
                index++;
            }
            return found;
        });
    }

    private @Nullable Use use(RawRecord record, RecordPart part) {
        ByteBuffer bytes = part.of(record);
        if (bytes == null) {
            return null;
        }
        FramedBytes framed = FramedBytes.of(bytes, part.headerOf(record)).orElse(null);
        if (framed == null) {
            return new Use(part, NO_ID, List.of());
        }
        boolean hasIndexes = !protobufKeys.isEmpty() && protobufKeys.contains(framed.schema());
        return new Use(part, framed.schema(), hasIndexes ? indexes(framed.afterSchema()) : List.of());
    }

    private static List<Integer> indexes(ByteBuffer payload) {
        try {
            int count = Varint.readInt(payload);
            if (count < 0 || count > SchemaLimits.MAX_DEPTH) {
                return MALFORMED;
            }
            List<Integer> indexes = new ArrayList<>(count);
            while (indexes.size() < count) {
                indexes.add(Varint.readInt(payload));
            }
            return Collections.unmodifiableList(indexes);
        } catch (InvalidBatchException e) {
            return MALFORMED;
        }
    }

    private <T> T read(Function<RawRecords, T> look) {
        try {
            return Decompression.withRecords(batch, look);
        } catch (InvalidBatchException e) {
            throw new RequestException(
                    ErrorCode.INVALID_RECORD,
                    "the topic requires schema IDs, but the records in the batch cannot be read: " + e.getMessage());
        }
    }
}
