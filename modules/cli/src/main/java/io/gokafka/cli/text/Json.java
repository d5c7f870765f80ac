package io.gokafka.cli.text;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonObject;
import com.google.gson.TypeAdapter;
import com.google.gson.TypeAdapterFactory;
import com.google.gson.reflect.TypeToken;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonWriter;
import io.gokafka.api.BrokerId;
import io.gokafka.api.HostPort;
import io.gokafka.api.TopicPartition;
import io.gokafka.common.text.TerminalText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Serializes the views that commands print with {@code --output json}.
 *
 * <p>A view is a record, a list or a map. A record's component names and their order are the documented keys, so renaming a component
 * breaks scripts. An empty {@code Optional} or {@code OptionalLong} omits its key, whereas {@code null} and non-finite numbers are written
 * as {@code null}. Broker IDs, addresses, partitions and paths are written as strings.
 */
public final class Json {
    private static final Gson GSON = new GsonBuilder()
            .serializeNulls()
            .disableHtmlEscaping()
            .registerTypeAdapterFactory(new Values())
            .create();

    private Json() {}

    /** A view as one line that is safe to print to a terminal. */
    public static String of(Object view) {
        return TerminalText.escapeJson(GSON.toJson(view));
    }

    /** One object with the keys of all these views, in order. */
    public static Object merge(Object... views) {
        JsonObject merged = new JsonObject();
        for (Object view : views) {
            merged.asMap().putAll(GSON.toJsonTree(view).getAsJsonObject().asMap());
        }
        return merged;
    }

    /** For a key that is always present, and null when its value is unknown. */
    public static @Nullable Long orNull(OptionalLong number) {
        return number.isPresent() ? number.getAsLong() : null;
    }

    /** For a key that is omitted when its list is empty. */
    public static <T> Optional<List<T>> unlessEmpty(List<T> items) {
        return items.isEmpty() ? Optional.empty() : Optional.of(items);
    }

    private static final class Values implements TypeAdapterFactory {
        private static final Set<Class<?>> TYPES = Set.of(
                Optional.class,
                OptionalLong.class,
                double.class,
                Double.class,
                BrokerId.class,
                HostPort.class,
                TopicPartition.class);

        @Override
        public <T> @Nullable TypeAdapter<T> create(Gson gson, TypeToken<T> type) {
            boolean isHandled = TYPES.contains(type.getRawType()) || Path.class.isAssignableFrom(type.getRawType());
            return isHandled ? new ValueAdapter<T>().nullSafe() : null;
        }
    }

    private static final class ValueAdapter<T> extends TypeAdapter<T> {
        @Override
        public void write(JsonWriter out, T value) throws IOException {
            switch (value) {
                case Optional<?> optional
                when optional.isPresent() ->
                    GSON.toJson(optional.get(), optional.get().getClass(), out);
                case OptionalLong number when number.isPresent() -> out.value(number.getAsLong());
                case Optional<?> _, OptionalLong _ -> omit(out);
                case Double number -> out.value(Double.isFinite(number) ? number : null);
                default -> out.value(value.toString());
            }
        }

        private static void omit(JsonWriter out) throws IOException {
            out.setSerializeNulls(false);
            out.nullValue();
            out.setSerializeNulls(true);
        }

        @Override
        public T read(JsonReader in) {
            throw new UnsupportedOperationException("views are only written");
        }
    }
}
