package io.gokafka.broker.feature.rest;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gokafka.api.record.Header;
import io.gokafka.api.request.DescribeSchema;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.schema.FramedBytes;
import io.gokafka.api.schema.SchemaException;
import io.gokafka.broker.feature.contract.SchemaCache;
import io.gokafka.broker.http.JsonBody;
import io.gokafka.broker.text.Printable;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/** Turns the body of a produce request into records. Any mistake rejects the whole request before anything is stored. */
final class ProduceBody {
    static final int MAX_RECORDS = 10_000;
    static final int MAX_HEADERS = 1_000;

    /** Each schema may take a request to the registry's leader. */
    static final int MAX_SCHEMAS = 100;

    private static final String[] RECORD_FIELDS = {
        "partition",
        "key",
        "keyBase64",
        "keySchemaId",
        "keyMessage",
        "value",
        "valueBase64",
        "valueSchemaId",
        "valueMessage",
        "tombstone",
        "headers"
    };

    /** What the fields {@code key} and {@code value} hold. With a schema ID, it is always JSON. */
    private enum Format {
        TEXT,
        JSON
    }

    /** An object in the body. {@code values} tells a null from an absent field, and {@code place} starts the names in messages. */
    private record Item(Fields fields, Map<?, ?> values, String place) {
        Optional<Integer> schemaId(String part) {
            return fields.number(part + "SchemaId", 1, Integer.MAX_VALUE).map(Long::intValue);
        }

        List<Item> items(String name, int max, String... known) {
            List<Item> items = new ArrayList<>();
            for (Fields each : fields.objects(name, max, known)) {
                if (values.get(name) instanceof List<?> list && list.get(items.size()) instanceof Map<?, ?> object) {
                    items.add(new Item(each, object, place + name + "[" + items.size() + "]."));
                }
            }
            return items;
        }

        RestError invalid(String name, String problem) {
            return RestError.invalid("field '" + place + name + "' " + problem);
        }
    }

    private final SchemaCache cache;
    private final Format keys;
    private final Format values;
    private final List<Item> items;
    private final Map<Integer, DescribeSchema.Result> schemas = new HashMap<>();

    private ProduceBody(byte[] body, SchemaCache cache) {
        this.cache = cache;
        Map<String, @Nullable Object> object = JsonBody.parseExactly(body);
        Item all = new Item(Fields.of(object, "", "records", "keyFormat", "valueFormat"), object, "");
        keys = all.fields().choice("keyFormat", Format.class).orElse(Format.TEXT);
        values = all.fields().choice("valueFormat", Format.class).orElse(Format.TEXT);
        items = all.items("records", MAX_RECORDS, RECORD_FIELDS);
        if (items.isEmpty()) {
            throw all.invalid("records", "must have at least one record");
        }
    }

    /** Waits for the body, and looks its schemas up with the caller's permissions. */
    static List<NewRecord> read(RestCall call, SchemaCache cache) throws InterruptedException {
        byte[] bytes = call.body();
        ProduceBody body = call.compute(bytes.length, () -> new ProduceBody(bytes, cache));
        for (Item item : body.items) {
            body.lookUp(item.schemaId("key"), call);
            body.lookUp(item.schemaId("value"), call);
        }
        // Parsing a schema can take long, however short the body is.
        long work = body.schemas.isEmpty() ? bytes.length : Long.MAX_VALUE;
        return call.compute(work, () -> body.items.stream().map(body::record).toList());
    }

    private void lookUp(Optional<Integer> id, RestCall call) throws InterruptedException {
        if (id.isPresent() && !schemas.containsKey(id.get())) {
            if (schemas.size() == MAX_SCHEMAS) {
                throw RestError.invalid("a request can use at most " + MAX_SCHEMAS + " schemas; split it");
            }
            schemas.put(id.get(), call.ask(new DescribeSchema(id.get())));
        }
    }

    private NewRecord record(Item item) {
        OptionalInt partition = item.fields()
                .number("partition", 0, Integer.MAX_VALUE)
                .map(number -> OptionalInt.of(number.intValue()))
                .orElse(OptionalInt.empty());
        List<Header> headers = item.items("headers", MAX_HEADERS, "name", "value", "valueBase64").stream()
                .map(header -> header(header, item))
                .toList();
        return new NewRecord(partition, encoded(item, "key", keys), value(item), headers);
    }

    /** A tombstone deletes a key, so neither a forgotten value nor JSON's {@code null} is taken for one. */
    private byte @Nullable [] value(Item item) {
        byte[] value = encoded(item, "value", values);
        Object tombstone = item.values().get("tombstone");
        if (tombstone != null && !(tombstone instanceof Boolean)) {
            throw item.invalid("tombstone", "must be true or false");
        }
        if (Boolean.TRUE.equals(tombstone) != (value == null)) {
            throw value == null
                    ? item.invalid(
                            "value",
                            "or valueBase64 is required; for a record without a value, set \"tombstone\": true")
                    : item.invalid("tombstone", "cannot be true in a record with a value");
        }
        return value;
    }

    private static Header header(Item header, Item record) {
        String name = header.fields().requiredText("name");
        // Readers would take the schema from the header, and mistake the ID at the start of the data for data.
        if ((name.equals(FramedBytes.KEY_HEADER) && record.schemaId("key").isPresent())
                || (name.equals(FramedBytes.VALUE_HEADER)
                        && record.schemaId("value").isPresent())) {
            throw header.invalid("name", "identifies a schema, so it cannot be combined with a schema ID");
        }
        var _ = header.fields().text("value"); // a header has no format to suggest
        return new Header(name, bytes(header, "value", Format.TEXT));
    }

    private byte @Nullable [] encoded(Item item, String part, Format format) {
        Optional<DescribeSchema.Result> schema = item.schemaId(part).map(schemas::get);
        byte[] plain = bytes(item, part, schema.isPresent() ? Format.JSON : format);
        Optional<String> message = item.fields().text(part + "Message");
        if (schema.isEmpty() && message.isPresent()) {
            throw item.invalid(part + "Message", "needs " + part + "SchemaId");
        }
        if (schema.isEmpty() || plain == null) {
            return plain;
        }
        if (item.fields().has(part + "Base64")) {
            throw item.invalid(part + "SchemaId", "encodes JSON, so send the data in '" + part + "'");
        }
        try {
            return cache.encode(schema.get(), new String(plain, UTF_8), message);
        } catch (SchemaException e) {
            throw new RestError(
                    400,
                    ErrorCode.INVALID_RECORD.name(),
                    item.place() + part + " does not match schema "
                            + schema.get().id() + ": " + Printable.message(String.valueOf(e.getMessage())));
        }
    }

    private static byte @Nullable [] bytes(Item item, String part, Format format) {
        Optional<String> base64 = item.fields().text(part + "Base64");
        Object given = item.values().get(part);
        if (given != null) {
            if (base64.isPresent()) {
                throw item.invalid(part, "cannot be combined with " + part + "Base64");
            }
            if (format == Format.JSON) {
                return JsonBody.text(given).getBytes(UTF_8);
            }
            if (given instanceof String text) {
                return text.getBytes(UTF_8);
            }
            throw item.invalid(
                    part, "must be a string; to send JSON, set \"" + part + "Format\": \"json\" next to 'records'");
        }
        try {
            return base64.map(Base64.getDecoder()::decode).orElse(null);
        } catch (IllegalArgumentException _) {
            throw item.invalid(part + "Base64", "is not valid Base64");
        }
    }
}
