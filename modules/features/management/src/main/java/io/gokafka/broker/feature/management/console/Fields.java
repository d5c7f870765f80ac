package io.gokafka.broker.feature.management.console;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.http.HttpRequest;
import io.gokafka.broker.http.JsonBody;
import io.gokafka.broker.search.DataFormat;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The named values that a client sent in a JSON object or the query string. An invalid value throws a {@link RequestException} that names
 * the field.
 */
record Fields(Map<?, ?> values) {
    /** A field in the body overrides one in the query string. */
    static Fields of(HttpRequest request, byte[] body) {
        Map<String, @Nullable Object> all = new HashMap<>(request.parameters());
        all.putAll(JsonBody.parse(body));
        return new Fields(all);
    }

    /** Rejects any other fields, because a misspelled one would make a different change than intended. */
    Fields only(String... names) {
        values.keySet().stream()
                .filter(name -> !List.of(names).contains(String.valueOf(name)))
                .findFirst()
                .ifPresent(name -> {
                    throw invalid("unknown field '" + name + "'; valid fields are " + String.join(", ", names));
                });
        return this;
    }

    /** Empty when the field is absent or null. */
    Optional<String> exact(String name) {
        Object value = values.get(name);
        if (value instanceof Map || value instanceof List) {
            throw invalid("'" + name + "' must be a string or a number");
        }
        return Optional.ofNullable(value).map(String::valueOf);
    }

    /** Also empty for an empty string, which is what a blank form field sends. */
    Optional<String> text(String name) {
        return exact(name).filter(text -> !text.isEmpty());
    }

    String required(String name) {
        return text(name).orElseThrow(() -> invalid("'" + name + "' is required"));
    }

    boolean flag(String name) {
        return choice(name, List.of("false", "true")).equals("true");
    }

    /** One of the allowed words, of which the first is the default. */
    String choice(String name, Collection<String> allowed) {
        String word = text(name).orElse(allowed.iterator().next());
        if (!allowed.contains(word)) {
            throw invalid("'" + name + "' must be one of " + String.join(", ", allowed) + ", not '" + word + "'");
        }
        return word;
    }

    Optional<DataFormat> format(String name) {
        try {
            return text(name).map(DataFormat::named);
        } catch (IllegalArgumentException e) {
            throw invalid("'" + name + "': " + e.getMessage());
        }
    }

    Optional<Integer> integer(String name, int least, int max) {
        return text(name).map(_ -> (int) number(name, least, max));
    }

    long number(String name, long least, long max) {
        String text = required(name).strip();
        if (!text.matches("\\d{1,18}") || Long.parseLong(text) < least || Long.parseLong(text) > max) {
            throw invalid("'" + name + "' must be an integer "
                    + (max >= Integer.MAX_VALUE ? "of at least " + least : "from " + least + " to " + max) + ", not '"
                    + text + "'");
        }
        return Long.parseLong(text);
    }

    List<?> list(String name) {
        return switch (values.get(name)) {
            case null -> List.of();
            case List<?> list -> list;
            default -> throw invalid("'" + name + "' must be a list");
        };
    }

    List<Fields> objects(String name) {
        return list(name).stream().map(item -> asObject(name, item)).toList();
    }

    /** An absent object has no fields. */
    Fields object(String name) {
        return values.get(name) == null ? new Fields(Map.of()) : asObject(name, values.get(name));
    }

    /** An object's fields, with null as empty. */
    Map<String, Optional<String>> texts(String name) {
        Fields object = object(name);
        return object.values.keySet().stream()
                .map(String::valueOf)
                .collect(Collectors.toMap(key -> key, object::exact));
    }

    private static Fields asObject(String name, @Nullable Object value) {
        if (value instanceof Map<?, ?> map) {
            return new Fields(map);
        }
        throw invalid("expected a JSON object in '" + name + "'");
    }

    static RequestException invalid(String message) {
        return new RequestException(ErrorCode.INVALID_REQUEST, message);
    }

    /** Omits the values, since one may be a password. */
    @Override
    public String toString() {
        return values.keySet().toString();
    }
}
