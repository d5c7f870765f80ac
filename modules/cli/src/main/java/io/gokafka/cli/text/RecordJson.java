package io.gokafka.cli.text;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.Header;
import io.gokafka.api.record.Record;
import io.gokafka.broker.search.DataFormat;
import io.gokafka.cli.io.Output;
import java.util.Base64;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Consumed records as JSON, one object a line. Bytes that are not valid UTF-8 stand as Base64 in a field of its own
 * ({@code valueBase64}), so that no byte is lost. For one thread.
 */
public final class RecordJson {
    private final JsonWriter json = new JsonWriter();

    private final Function<Record, Decoding> keys;
    private final Function<Record, Decoding> values;

    /** Decodes nothing. */
    public RecordJson() {
        this(_ -> new Decoding.Plain(), _ -> new Decoding.Plain());
    }

    /** Writes what the decoders can decode as JSON values, each with the id of its schema or the name of its format. */
    public RecordJson(Function<Record, Decoding> keys, Function<Record, Decoding> values) {
        this.keys = keys;
        this.values = values;
    }

    /** Writes a record. */
    public void write(TopicPartition partition, Record record, Output out) {
        json.clear();
        json.object()
                .field("topic", partition.topic())
                .field("partition", partition.partition())
                .field("offset", record.offset())
                .field("timestamp", record.timestamp());
        part("key", record.key(), keys.apply(record));
        part("value", record.value(), values.apply(record));
        json.name("headers").array();
        for (Header header : record.headers()) {
            json.object().field("key", header.key());
            bytes("value", header.value());
            json.endObject();
        }
        out.line(json.endArray().endObject().toString());
    }

    private void part(String name, byte @Nullable [] bytes, Decoding decoding) {
        switch (decoding) {
            case Decoding.Plain() -> bytes(name, bytes);
            case Decoding.Json decoded -> {
                json.name(name).raw(decoded.json()).field(name + "SchemaId", decoded.schemaId());
                decoded.message().ifPresent(message -> json.field(name + "Message", message));
            }
            case Decoding.Scalar(DataFormat.Formatted content) -> {
                if (content.isLiteral()) {
                    json.name(name).raw(content.text());
                } else {
                    json.field(name, content.text());
                }
                json.field(name + "Format", content.format().word());
            }
            case Decoding.Failed _, Decoding.Misfit _ -> {
                bytes(name, bytes);
                json.field(name + "Error", decoding.problem().orElseThrow());
            }
        }
    }

    private void bytes(String name, byte @Nullable [] bytes) {
        if (bytes == null) {
            json.field(name, null);
            return;
        }
        Texts.utf8(bytes)
                .ifPresentOrElse(
                        text -> json.field(name, text),
                        () -> json.field(name + "Base64", Base64.getEncoder().encodeToString(bytes)));
    }
}
