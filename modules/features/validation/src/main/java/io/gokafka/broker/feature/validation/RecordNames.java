package io.gokafka.broker.feature.validation;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import io.gokafka.api.record.Varint;
import io.gokafka.api.request.DescribeSchema;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.SchemaDefinition;
import io.gokafka.api.schema.ParsedSchema;
import io.gokafka.api.schema.SchemaException;
import io.gokafka.api.schema.SchemaFormats;
import io.gokafka.common.thread.CpuThreads;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * The names from which the record name strategies build subjects: an Avro record's or Protobuf message's full name, or a JSON Schema's
 * title.
 *
 * <p>Threading: thread-safe. Blocks while a schema is parsed.
 */
final class RecordNames {
    private static final int MAX_CACHED = 10_000;

    /** The maximum length of a subject. */
    private static final int MAX_LENGTH = 1024;

    private static final int VARINT_BYTES = 5;

    private record Key(int id, List<Integer> message) {}

    private final SchemaFormats formats;
    private final Map<Key, Optional<String>> cache = new ConcurrentHashMap<>();

    RecordNames(SchemaFormats formats) {
        this.formats = formats;
    }

    /**
     * The name; empty when the schema has none.
     *
     * @param message the path to a Protobuf message
     */
    Optional<String> of(DescribeSchema.Result schema, List<Integer> message) {
        Key key = new Key(schema.id(), message);
        Optional<String> name = cache.get(key);
        if (name != null) {
            return name;
        }
        Optional<String> found = CpuThreads.REQUESTS
                .call(List.of("record names"), () -> find(schema, message))
                .filter(text -> text.length() <= MAX_LENGTH);
        if (cache.size() >= MAX_CACHED) {
            cache.clear();
        }
        cache.put(key, found);
        return found;
    }

    private Optional<String> find(DescribeSchema.Result schema, List<Integer> message) {
        return switch (schema.schema().type()) {
            case SchemaDefinition.PROTOBUF -> protobufName(schema, message);
            case SchemaDefinition.AVRO -> object(schema.schema()).flatMap(RecordNames::avroName);
            case SchemaDefinition.JSON -> object(schema.schema()).flatMap(json -> text(json, "title"));
            default -> parsed(schema, RecordNames::onlyName);
        };
    }

    private Optional<String> protobufName(DescribeSchema.Result schema, List<Integer> message) {
        ByteBuffer indexes = ByteBuffer.allocate(VARINT_BYTES * (message.size() + 1));
        Varint.writeLong(indexes, message.size());
        message.forEach(index -> Varint.writeLong(indexes, index));
        return parsed(schema, each -> each.messageName(Arrays.copyOf(indexes.array(), indexes.position())));
    }

    /** The check does not read the payload of a plugin's format, so it cannot choose among several messages. */
    private static Optional<String> onlyName(ParsedSchema schema) {
        List<String> names = schema.messageNames();
        return names.size() == 1 ? Optional.of(names.getFirst()) : Optional.empty();
    }

    private Optional<String> parsed(DescribeSchema.Result schema, Function<ParsedSchema, Optional<String>> name) {
        try {
            return name.apply(schema.schema().parseRegistered(formats, schema.dependencies()));
        } catch (SchemaException.InvalidData e) {
            return Optional.empty();
        } catch (SchemaException e) {
            throw new RequestException(
                    ErrorCode.UNSUPPORTED, "this broker cannot read schema ID " + schema.id() + ": " + e.getMessage());
        }
    }

    private static Optional<String> avroName(JsonObject schema) {
        String namespace = text(schema, "namespace").orElse("");
        return text(schema, "name")
                .map(name -> name.contains(".") || namespace.isEmpty() ? name : namespace + "." + name);
    }

    private static Optional<JsonObject> object(SchemaDefinition schema) {
        try {
            return Optional.of(JsonParser.parseString(schema.text()))
                    .filter(JsonElement::isJsonObject)
                    .map(JsonElement::getAsJsonObject);
        } catch (JsonParseException e) {
            return Optional.empty();
        }
    }

    private static Optional<String> text(JsonObject json, String name) {
        return json.get(name) instanceof JsonPrimitive value && value.isString()
                ? Optional.of(value.getAsString())
                : Optional.empty();
    }
}
