package io.gokafka.broker.feature.rest;

import io.gokafka.api.request.DescribeSchema;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.schema.FramedBytes;
import io.gokafka.api.schema.SchemaException;
import io.gokafka.api.schema.SchemaKey;
import io.gokafka.broker.feature.contract.SchemaCache;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Decodes the keys and values of one response with their schemas, which it fetches with the caller's permissions. Single-threaded. */
final class SchemaDecoder {
    private static final int MAX_SCHEMAS = 16;

    /** The outcome for one key or value. */
    sealed interface Result {}

    /** @param message the Protobuf message */
    record Decoded(String json, int schemaId, Optional<String> message) implements Result {}

    record Failed(String why) implements Result {}

    private final RestCall call;
    private final SchemaCache cache;
    private final Map<SchemaKey, DescribeSchema.Result> fetched = new HashMap<>();

    SchemaDecoder(RestCall call, SchemaCache cache) {
        this.call = call;
        this.cache = cache;
    }

    /** Throws {@link RequestException} if the registry is unavailable, because that says nothing about the job. */
    Result decode(Optional<FramedBytes> framed) throws InterruptedException {
        if (framed.isEmpty()) {
            return new Failed("the data has no schema ID");
        }
        DescribeSchema.Result schema;
        try {
            schema = fetch(framed.get().schema());
        } catch (RequestException e) {
            if (e.code().isRetriable()) {
                throw e;
            }
            return new Failed(e.failure().message());
        }
        return call.http().peer().compute(() -> decode(schema, framed.get()));
    }

    private DescribeSchema.Result fetch(SchemaKey key) throws InterruptedException {
        DescribeSchema.Result schema = fetched.get(key);
        if (schema == null) {
            schema = call.ask(new DescribeSchema(key, DescribeSchema.Detail.SCHEMA));
            if (fetched.size() == MAX_SCHEMAS) {
                fetched.clear();
            }
            fetched.put(key, schema);
        }
        return schema;
    }

    private Result decode(DescribeSchema.Result schema, FramedBytes bytes) {
        try {
            var decoded = cache.parse(schema.id(), schema.schema(), schema.dependencies())
                    .decode(bytes.payload());
            return new Decoded(decoded.json(), schema.id(), decoded.message());
        } catch (SchemaException e) {
            return new Failed("cannot decode the data with schema " + schema.id() + ": " + e.getMessage());
        }
    }
}
