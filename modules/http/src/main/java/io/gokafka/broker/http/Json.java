package io.gokafka.broker.http;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonNull;
import com.google.gson.JsonPrimitive;
import com.google.gson.JsonSerializer;
import io.gokafka.api.BrokerId;
import io.gokafka.api.HostPort;
import java.time.Instant;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Writes maps, collections and records as JSON, in their own order. An enum constant is written in lowercase with hyphens, an empty
 * optional is {@code null}, and a double is rounded to two decimals. The package of a non-public record must be open to Gson.
 */
public final class Json {
    private static final JsonSerializer<Object> TEXT = (value, _, _) -> new JsonPrimitive(value.toString());
    private static final JsonSerializer<Double> ROUNDED =
            (value, _, _) -> new JsonPrimitive(Math.round(value * 100) / 100.0);
    private static final JsonSerializer<Enum<?>> CONSTANT = (value, _, _) ->
            new JsonPrimitive(value.name().toLowerCase(Locale.ROOT).replace('_', '-'));
    private static final JsonSerializer<Optional<?>> OPTIONAL =
            (value, _, context) -> value.map(context::serialize).orElse(JsonNull.INSTANCE);
    private static final JsonSerializer<OptionalLong> OPTIONAL_LONG =
            (value, _, _) -> value.isPresent() ? new JsonPrimitive(value.getAsLong()) : JsonNull.INSTANCE;

    private static final Gson GSON = new GsonBuilder()
            .serializeNulls()
            .disableHtmlEscaping()
            .registerTypeAdapter(BrokerId.class, TEXT)
            .registerTypeAdapter(HostPort.class, TEXT)
            .registerTypeAdapter(Instant.class, TEXT)
            .registerTypeAdapter(double.class, ROUNDED)
            .registerTypeAdapter(Double.class, ROUNDED)
            .registerTypeHierarchyAdapter(Enum.class, CONSTANT)
            .registerTypeAdapter(Optional.class, OPTIONAL)
            .registerTypeAdapter(OptionalLong.class, OPTIONAL_LONG)
            .create();

    private Json() {}

    /** The document, followed by a line feed. */
    public static String of(Object value) {
        return escapeUnprintable(GSON.toJson(value)) + "\n";
    }

    /** The fields of a record or a map, in order, as a new map that the caller may add to. */
    public static Map<Object, Object> fieldsOf(Object object) {
        return new LinkedHashMap<>(GSON.toJsonTree(object).getAsJsonObject().asMap());
    }

    /** Gson does not escape DEL and the C1 controls, which terminals act on, or surrogates, which UTF-8 cannot encode on their own. */
    private static String escapeUnprintable(String json) {
        StringBuilder escaped = new StringBuilder(json.length());
        for (int i = 0; i < json.length(); i++) {
            char c = json.charAt(i);
            if (Character.isISOControl(c) || Character.isSurrogate(c)) {
                escaped.append("\\u").append(HexFormat.of().toHexDigits(c));
            } else {
                escaped.append(c);
            }
        }
        return escaped.toString();
    }
}
