package io.gokafka.broker.feature.rest;

import io.gokafka.broker.text.Printable;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a JSON object in a request. An unknown field or a value of the wrong type is a {@link RestError} that names it, because a
 * misspelled option must not silently get its default. A null is the same as an absent field.
 */
final class Fields {
    private final Map<?, ?> values;
    private final String prefix;

    private Fields(Map<?, ?> values, String prefix) {
        this.values = values;
        this.prefix = prefix;
    }

    /** Checks the names. The {@code prefix} locates the object in messages, such as {@code "settlements[2]."}. */
    static Fields of(Map<?, ?> values, String prefix, String... known) {
        List<String> names = List.of(known);
        for (Object name : values.keySet()) {
            if (!names.contains(name)) {
                throw RestError.invalid("unknown field '" + prefix + Printable.text(name.toString())
                        + "'; the fields are " + String.join(", ", names));
            }
        }
        return new Fields(values, prefix);
    }

    boolean has(String name) {
        return values.get(name) != null;
    }

    Optional<String> text(String name) {
        return typed(values.get(name), String.class, name, "a string");
    }

    String requiredText(String name) {
        return text(name).orElseThrow(() -> missing(name));
    }

    boolean flag(String name) {
        return typed(values.get(name), Boolean.class, name, "true or false").orElse(false);
    }

    Optional<Long> number(String name, long min, long max) {
        Object value = values.get(name);
        // Many languages compute durations as floating-point numbers, and write 30000.0.
        if (value instanceof Number number
                && number.doubleValue() == (double) number.longValue()
                && number.longValue() >= min
                && number.longValue() <= max) {
            return Optional.of(number.longValue());
        }
        if (value == null) {
            return Optional.empty();
        }
        throw mustBe(name, "an integer from " + min + " to " + max);
    }

    /** A constant, which JSON spells in lowercase. */
    <E extends Enum<E>> Optional<E> choice(String name, Class<E> type) {
        Object value = values.get(name);
        if (value == null) {
            return Optional.empty();
        }
        for (E constant : type.getEnumConstants()) {
            if (spelling(constant).equals(value)) {
                return Optional.of(constant);
            }
        }
        List<String> all =
                Stream.of(type.getEnumConstants()).map(Fields::spelling).toList();
        throw mustBe(name, "one of " + String.join(", ", all));
    }

    /** An array of strings; empty if it is absent. */
    List<String> texts(String name, int max) {
        List<String> texts = new ArrayList<>();
        for (Object item : array(name, max)) {
            String place = name + "[" + texts.size() + "]";
            texts.add(typed(item, String.class, place, "a string").orElseThrow(() -> mustBe(place, "a string")));
        }
        return texts;
    }

    /** An array of objects with the {@code known} fields; empty if it is absent. */
    List<Fields> objects(String name, int max, String... known) {
        List<Fields> objects = new ArrayList<>();
        for (Object item : array(name, max)) {
            String place = name + "[" + objects.size() + "]";
            if (!(item instanceof Map<?, ?> object)) {
                throw mustBe(place, "an object");
            }
            objects.add(of(object, prefix + place + ".", known));
        }
        return objects;
    }

    RestError missing(String name) {
        return RestError.invalid("field '" + prefix + name + "' is required");
    }

    private List<?> array(String name, int max) {
        return switch (values.get(name)) {
            case null -> List.of();
            case List<?> items when items.size() <= max -> items;
            default -> throw mustBe(name, "an array of at most " + max + " items");
        };
    }

    private <T> Optional<T> typed(@Nullable Object value, Class<T> type, String name, String description) {
        if (value != null && !type.isInstance(value)) {
            throw mustBe(name, description);
        }
        return Optional.ofNullable(value).map(type::cast);
    }

    private RestError mustBe(String name, String description) {
        return RestError.invalid("field '" + prefix + name + "' must be " + description);
    }

    private static String spelling(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
