package io.gokafka.broker.feature.management.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gokafka.api.record.Header;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.RecordBatchBuilder;
import io.gokafka.api.request.Acks;
import io.gokafka.api.request.DescribeSchema;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.Produce;
import io.gokafka.api.schema.FramedBytes;
import io.gokafka.api.schema.SchemaException;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.Right;
import io.gokafka.broker.search.DataFormat;
import io.gokafka.common.topic.Murmur2;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;

/** Reading, searching and writing records. */
final class RecordCalls {
    private static final String BASE64 = "Base64";

    private record Written(int partition, long offset) {}

    private RecordCalls() {}

    static Object read(Call call) {
        Fields fields = call.fields()
                .only(
                        "partition",
                        "from",
                        "cursor",
                        "search",
                        "regex",
                        "in",
                        "committed",
                        "limit",
                        "filter",
                        "direction",
                        "decode",
                        "partial",
                        "keyFormat",
                        "valueFormat");
        call.needs(Right.topic(Operation.READ, call.name()));
        ScanQuery query = call.compute(() -> ScanQuery.of(fields));
        return new Scan(call, query, Cursor.open(call, call.topic(call.name()), query)).run();
    }

    /** A key goes to the partition that Kafka's Java client would choose. */
    static Object write(Call call) {
        Fields fields = call.fields()
                .only(
                        "partition",
                        "key",
                        "value",
                        "headers",
                        "keyBase64",
                        "valueBase64",
                        "keySchemaId",
                        "valueSchemaId",
                        "keyMessage",
                        "valueMessage",
                        "keyFormat",
                        "valueFormat");
        if (!fields.values().containsKey("value")
                && fields.exact("value" + BASE64).isEmpty()) {
            throw Fields.invalid("'value' is required; use null for a tombstone");
        }
        Metadata.Topic topic = call.topic(call.name());
        int count = topic.partitions().size();
        long now = call.backend().clock().millis();
        byte[] key = encoded(call, "key").orElse(null);
        byte[] value = encoded(call, "value").orElse(null);
        int partition = fields.integer("partition", 0, count - 1)
                .orElse(key == null ? Math.floorMod(now, count) : Murmur2.partition(key, count));
        RecordBatch batch = call.compute(() -> RecordBatchBuilder.single(
                now,
                key,
                value,
                fields.objects("headers").stream()
                        .map(header -> new Header(
                                header.exact("name").orElseThrow(() -> Fields.invalid("'name' is required")),
                                bytes(header, "value").orElse(null)))
                        .filter(header -> !isReplaced(header, fields))
                        .toList()));
        return new Written(
                partition,
                call.ask(new Produce(
                                topic.name(),
                                Optional.of(topic.id()),
                                partition,
                                Acks.ALL,
                                batch,
                                Duration.ofSeconds(10),
                                Optional.empty()))
                        .baseOffset());
    }

    /** An encoded key or value starts with its schema ID. A header that names a schema would make readers mistake that ID for data. */
    private static boolean isReplaced(Header header, Fields fields) {
        return switch (header.key()) {
            case FramedBytes.KEY_HEADER -> schemaId(fields, "key").isPresent();
            case FramedBytes.VALUE_HEADER -> schemaId(fields, "value").isPresent();
            default -> false;
        };
    }

    private static Optional<Integer> schemaId(Fields fields, String name) {
        return fields.integer(name + "SchemaId", 1, Integer.MAX_VALUE)
                .filter(_ -> fields.exact(name).isPresent());
    }

    /** With a schema ID, the key or value is JSON that the schema encodes. */
    private static Optional<byte[]> encoded(Call call, String name) {
        Fields fields = call.fields();
        Optional<Integer> id = schemaId(fields, name);
        Optional<DataFormat> format = fields.format(name + "Format");
        if (format.isPresent()) {
            if (id.isPresent() || fields.exact(name + BASE64).isPresent()) {
                throw Fields.invalid("specify only one of a format, a schema ID or Base64 for the " + name);
            }
            return call.compute(() -> formatted(fields, name, format.get()));
        }
        if (id.isEmpty()) {
            return call.compute(() -> bytes(fields, name));
        }
        DescribeSchema.Result found = call.ask(new DescribeSchema(id.get()));
        try {
            return Optional.of(call.compute(() ->
                    call.backend().schemas().encode(found, fields.required(name), fields.text(name + "Message"))));
        } catch (SchemaException e) {
            throw Fields.invalid("the " + name + " does not match schema " + id.get() + ": " + e.getMessage());
        }
    }

    private static Optional<byte[]> formatted(Fields fields, String name, DataFormat format) {
        try {
            return fields.exact(name).map(format::encode);
        } catch (IllegalArgumentException e) {
            throw Fields.invalid("cannot encode the " + name + ": " + e.getMessage());
        }
    }

    private static Optional<byte[]> bytes(Fields fields, String name) {
        Optional<String> base64 = fields.exact(name + BASE64);
        if (base64.isEmpty()) {
            return fields.exact(name).map(text -> text.getBytes(UTF_8));
        }
        if (fields.exact(name).isPresent()) {
            throw Fields.invalid("'" + name + "' and '" + name + BASE64 + "' are mutually exclusive");
        }
        try {
            return Optional.of(Base64.getDecoder().decode(base64.get()));
        } catch (IllegalArgumentException _) {
            throw Fields.invalid("'" + name + BASE64 + "' is not valid Base64");
        }
    }
}
