package io.gokafka.broker.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonParseException;
import com.google.gson.JsonPrimitive;
import com.google.gson.Strictness;
import com.google.gson.ToNumberPolicy;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import io.gokafka.api.config.HeapScale;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import java.io.IOException;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses a client's JSON object, in linear time and memory. */
public final class JsonBody {
    static final int MAX_DEPTH = 32;
    static final int MAX_VALUES = Math.min(250_000, HeapScale.HEAP.scale(600_000));

    /** The JDK's immutable maps take quadratic time if hash codes collide. */
    static final int MAX_FIELDS = 1000;

    /** Gson rejects longer numbers. */
    static final int MAX_NUMBER_LENGTH = 1023;

    private static final String NO_OBJECT = "the request body is not a JSON object";

    private static final Gson WRITER =
            new GsonBuilder().serializeNulls().disableHtmlEscaping().create();

    /** An integer that a {@code long} spells the same way. */
    private static final Pattern PLAIN_INTEGER = Pattern.compile("0|-?[1-9][0-9]{0,17}");

    private interface Numbers {
        Object read(JsonReader in) throws IOException;
    }

    private final JsonReader in;
    private final Numbers numbers;
    private int values;

    private JsonBody(String text, Numbers numbers) {
        this.numbers = numbers;
        in = new JsonReader(new StringReader(text));
        in.setStrictness(Strictness.STRICT);
    }

    /**
     * Parses a UTF-8 body. A blank body is an empty object, and so is {@code []}, which is how PHP encodes one.
     *
     * @return the fields. Each value is a map, a list, a string, a {@code Long}, a {@code Double}, a {@code Boolean} or null
     * @throws RequestException {@code INVALID_REQUEST} if the body is not a JSON object or exceeds a limit, which the message names
     */
    public static Map<String, @Nullable Object> parse(byte[] body) {
        return parse(new String(body, UTF_8), ToNumberPolicy.LONG_OR_DOUBLE::readNumber);
    }

    /** Like {@link #parse(byte[])}, for data that is stored: numbers keep their spelling, and malformed UTF-8 is rejected. */
    public static Map<String, @Nullable Object> parseExactly(byte[] body) {
        try {
            return parse(UTF_8.newDecoder().decode(ByteBuffer.wrap(body)).toString(), JsonBody::exactNumber);
        } catch (CharacterCodingException _) {
            throw invalid("the request body is not valid UTF-8; send binary data as Base64");
        }
    }

    /** Any other number is opaque, because arithmetic on one such as {@code 1e999999999} fails. */
    private static Object exactNumber(JsonReader in) throws IOException {
        Number number = ToNumberPolicy.LAZILY_PARSED_NUMBER.readNumber(in);
        return PLAIN_INTEGER.matcher(number.toString()).matches() ? number.longValue() : new JsonPrimitive(number);
    }

    /** The compact JSON for a value from {@link #parseExactly}. */
    public static String text(Object value) {
        return WRITER.toJson(value);
    }

    private static Map<String, @Nullable Object> parse(String text, Numbers numbers) {
        try {
            return text.isBlank() || text.strip().equals("[]")
                    ? new LinkedHashMap<>()
                    : new JsonBody(text, numbers).document();
        } catch (IOException | JsonParseException e) {
            if (String.valueOf(e.getMessage()).startsWith("Unpaired surrogate")) {
                throw invalid("a string has an unpaired surrogate, which UTF-8 cannot represent");
            }
            throw invalid(
                    hasLongNumber(text)
                            ? NO_OBJECT + ", or contains a number longer than " + MAX_NUMBER_LENGTH + " characters"
                            : NO_OBJECT);
        }
    }

    private Map<String, @Nullable Object> document() throws IOException {
        if (in.peek() != JsonToken.BEGIN_OBJECT) {
            throw invalid(NO_OBJECT);
        }
        Map<String, @Nullable Object> fields = object(1);
        if (in.peek() != JsonToken.END_DOCUMENT) {
            throw invalid(NO_OBJECT);
        }
        return fields;
    }

    private @Nullable Object value(int depth) throws IOException {
        if (++values > MAX_VALUES) {
            throw invalid(
                    "a request body can have at most " + MAX_VALUES + " JSON values; split it into several requests");
        }
        return switch (in.peek()) {
            case BEGIN_OBJECT -> object(deeper(depth));
            case BEGIN_ARRAY -> array(deeper(depth));
            case NUMBER -> numbers.read(in);
            case BOOLEAN -> in.nextBoolean();
            case STRING -> in.nextString();
            default -> {
                in.nextNull();
                yield null;
            }
        };
    }

    private static int deeper(int depth) {
        if (depth == MAX_DEPTH) {
            throw invalid("JSON can be nested at most " + MAX_DEPTH + " levels deep");
        }
        return depth + 1;
    }

    private Map<String, @Nullable Object> object(int depth) throws IOException {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        in.beginObject();
        while (in.hasNext()) {
            String name = in.nextName();
            if (depth == 1 && fields.containsKey(name)) {
                throw invalid(NO_OBJECT + ": field '" + name + "' appears twice");
            }
            fields.put(name, value(depth));
            if (fields.size() > MAX_FIELDS) {
                throw invalid("a JSON object can have at most " + MAX_FIELDS + " fields");
            }
        }
        in.endObject();
        return fields;
    }

    private List<@Nullable Object> array(int depth) throws IOException {
        List<@Nullable Object> items = new ArrayList<>();
        in.beginArray();
        while (in.hasNext()) {
            items.add(value(depth));
        }
        in.endArray();
        return items;
    }

    private static boolean hasLongNumber(String text) {
        int length = 0;
        for (int i = 0; i < text.length() && length <= MAX_NUMBER_LENGTH; i++) {
            length = "0123456789.eE+-".indexOf(text.charAt(i)) < 0 ? 0 : length + 1;
        }
        return length > MAX_NUMBER_LENGTH;
    }

    private static RequestException invalid(String message) {
        return new RequestException(ErrorCode.INVALID_REQUEST, message);
    }
}
