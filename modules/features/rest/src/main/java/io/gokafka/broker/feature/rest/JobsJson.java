package io.gokafka.broker.feature.rest;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.stream.JsonWriter;
import io.gokafka.api.record.Header;
import io.gokafka.api.record.Record;
import io.gokafka.api.request.Job;
import io.gokafka.api.schema.FramedBytes;
import io.gokafka.broker.http.HttpAnswer;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Writes the jobs of one response as JSON. Bytes that do not fit the requested format lose nothing and fail no other job: {@code value} is
 * then absent, and {@code valueBase64} and {@code valueError} take its place. Single-threaded.
 */
final class JobsJson {
    /** Escapes and schemas can multiply a record's size. Jobs beyond this many characters are returned to the queue. */
    private static final int MAX_LENGTH = 4 << 20;

    /** How a key or value appears in a response. */
    enum Format {
        /** A string, if the bytes are UTF-8. */
        TEXT,
        /** The stored JSON text, unchanged, so that numbers keep their digits. */
        JSON,
        BASE64,
        /** JSON, decoded with the schema that the record refers to. */
        SCHEMA
    }

    private final RestCall call;
    private final Format keys;
    private final Format values;
    private final SchemaDecoder decoder;
    private final StringWriter text = new StringWriter(512);
    private final JsonWriter out = new JsonWriter(text);

    JobsJson(RestCall call, Format keys, Format values, SchemaDecoder decoder) {
        this.call = call;
        this.keys = keys;
        this.values = values;
        this.decoder = decoder;
    }

    HttpAnswer respond(List<Job> jobs, Handout handout) throws InterruptedException {
        write(0, () -> out.beginObject().name("jobs").beginArray());
        int count = 0;
        while (count < jobs.size() && length() < MAX_LENGTH) {
            append(jobs.get(count++));
            handout.reserve(length());
        }
        handout.keepFirst(count);
        write(0, () -> out.endArray().endObject());
        byte[] body = call.compute(length(), () -> text.append('\n').toString().getBytes(UTF_8));
        return new HttpAnswer(HttpAnswer.OK, "application/json; charset=utf-8", body, Map.of());
    }

    private int length() {
        return text.getBuffer().length();
    }

    private void append(Job job) throws InterruptedException {
        Record record = job.record();
        SchemaDecoder.Result key =
                keys == Format.SCHEMA && record.key() != null ? decoder.decode(FramedBytes.ofKey(record)) : null;
        SchemaDecoder.Result value =
                values == Format.SCHEMA && record.value() != null ? decoder.decode(FramedBytes.ofValue(record)) : null;
        write(Handout.heapBytes(job), () -> {
            out.beginObject().name("receipt").value(job.receipt());
            out.name("deliveryCount").value(job.deliveryCount());
            out.name("lockMs").value(job.lock().toMillis());
            out.name("topic").value(job.topic());
            out.name("partition").value(job.partition());
            out.name("offset").value(record.offset());
            out.name("timestamp").value(record.timestamp());
            part("key", record.key(), keys, key);
            part("value", record.value(), values, value);
            if (record.value() == null) {
                out.name("tombstone").value(true); // unlike the JSON text "null"
            }
            headers(record.headers());
            out.endObject();
        });
    }

    private void headers(List<Header> headers) throws IOException {
        out.name("headers").beginArray();
        for (Header header : headers) {
            out.beginObject().name("name").value(header.key());
            byte[] value = header.value();
            Optional<String> utf8 = value == null ? Optional.empty() : StrictText.utf8(value);
            if (value != null && utf8.isEmpty()) {
                base64("value", value);
            } else {
                out.name("value").value(utf8.orElse(null));
            }
            out.endObject();
        }
        out.endArray();
    }

    private void part(String name, byte @Nullable [] bytes, Format format, SchemaDecoder.@Nullable Result bySchema)
            throws IOException {
        if (bytes == null) {
            out.name(name).nullValue();
            return;
        }
        switch (bySchema) {
            case null -> plain(name, bytes, format);
            case SchemaDecoder.Failed(String why) -> unfit(name, bytes, why);
            case SchemaDecoder.Decoded(String json, int id, Optional<String> message) -> {
                out.name(name).jsonValue(json).name(name + "SchemaId").value(id);
                if (message.isPresent()) {
                    out.name(name + "Message").value(message.get());
                }
            }
        }
    }

    private void plain(String name, byte[] bytes, Format format) throws IOException {
        if (format == Format.BASE64) {
            base64(name, bytes);
            return;
        }
        Optional<String> utf8 = StrictText.utf8(bytes);
        if (utf8.isEmpty()) {
            unfit(name, bytes, "the data is not UTF-8");
        } else if (format == Format.TEXT) {
            out.name(name).value(utf8.get());
        } else if (StrictText.isJson(utf8.get())) {
            out.name(name).jsonValue(utf8.get());
        } else {
            unfit(name, bytes, "the data is not JSON, or is nested more than " + StrictText.MAX_DEPTH + " levels deep");
        }
    }

    private void unfit(String name, byte[] bytes, String why) throws IOException {
        base64(name, bytes);
        out.name(name + "Error").value(why);
    }

    private void base64(String name, byte[] bytes) throws IOException {
        out.name(name + "Base64").value(Base64.getEncoder().encodeToString(bytes));
    }

    private interface Writing {
        void run() throws IOException;
    }

    private void write(long bytes, Writing writing) {
        var _ = call.compute(bytes, () -> {
            try {
                writing.run();
                return true;
            } catch (IOException e) {
                throw new UncheckedIOException(e); // a StringWriter never fails
            }
        });
    }
}
