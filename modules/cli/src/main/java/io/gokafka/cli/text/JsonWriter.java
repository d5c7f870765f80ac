package io.gokafka.cli.text;

import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * One JSON document in memory, on one line. Gson writes it. This class adds a fluent form without checked exceptions, and escapes the
 * characters that would act on a terminal.
 *
 * <p>For one thread; {@link #clear} makes it good for the next document.
 */
public final class JsonWriter {
    private interface Step {
        void writeTo(com.google.gson.stream.JsonWriter json) throws IOException;
    }

    private final StringWriter text = new StringWriter();
    private com.google.gson.stream.JsonWriter gson = new com.google.gson.stream.JsonWriter(text);

    /** Begins an object. */
    public JsonWriter object() {
        return write(json -> json.beginObject());
    }

    /** Ends an object. */
    public JsonWriter endObject() {
        return write(json -> json.endObject());
    }

    /** Begins an array. */
    public JsonWriter array() {
        return write(json -> json.beginArray());
    }

    /** Ends an array. */
    public JsonWriter endArray() {
        return write(json -> json.endArray());
    }

    /** Names the value that follows. */
    public JsonWriter name(String name) {
        return write(json -> json.name(name));
    }

    /** A string, or null. */
    public JsonWriter value(@Nullable String value) {
        return write(json -> json.value(value));
    }

    /** A whole number. */
    public JsonWriter value(long value) {
        return write(json -> json.value(value));
    }

    /** A number; null when it is not finite. */
    public JsonWriter value(double value) {
        return Double.isFinite(value) ? write(json -> json.value(value)) : value(null);
    }

    /** True or false. */
    public JsonWriter value(boolean value) {
        return write(json -> json.value(value));
    }

    /** A value that is JSON on one line already. */
    public JsonWriter raw(String value) {
        return write(json -> json.jsonValue(value));
    }

    /** A named string, or null. */
    public JsonWriter field(String name, @Nullable String value) {
        return name(name).value(value);
    }

    /** A named whole number. */
    public JsonWriter field(String name, long value) {
        return name(name).value(value);
    }

    /** A named array of strings. */
    public JsonWriter strings(String name, Iterable<?> values) {
        name(name).array();
        values.forEach(value -> value(value.toString()));
        return endArray();
    }

    /** Forgets what was written. */
    public void clear() {
        text.getBuffer().setLength(0);
        gson = new com.google.gson.stream.JsonWriter(text);
    }

    @Override
    public String toString() {
        String json = text.toString();
        StringBuilder safe = new StringBuilder();
        int copied = 0;
        for (int i = 0; i < json.length(); i++) {
            char c = json.charAt(i);
            if (c == '\\') {
                char escaped = json.charAt(++i);
                if (escaped == 'b' || escaped == 'f') { // earlier versions wrote the long escapes
                    safe.append(json, copied, i).append(escaped == 'b' ? "u0008" : "u000c");
                    copied = i + 1;
                }
            } else if (c >= 0x7f && Character.isSupplementaryCodePoint(json.codePointAt(i))) {
                i++;
            } else if (c >= 0x7f && Texts.acts(c)) { // also half a surrogate pair, which has no form in UTF-8
                safe.append(json, copied, i).append("\\u").append(HexFormat.of().toHexDigits(c));
                copied = i + 1;
            }
        }
        return copied == 0 ? json : safe.append(json, copied, json.length()).toString();
    }

    private JsonWriter write(Step step) {
        try {
            step.writeTo(gson);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return this;
    }
}
