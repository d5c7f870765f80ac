package io.gokafka.transport.grpc.codec.derive;

import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * What cannot be derived from names and types alone: additional types, and components that differ from their fields.
 *
 * <p><b>Threading.</b> One thread adds all the rules, after which any thread may derive conversions.
 */
public final class Rules {
    private final Map<Class<?>, Substitute> substitutes = new HashMap<>();
    private final Map<Class<?>, Supplier<?>> whenAbsent = new HashMap<>();
    private final Map<Class<?>, Function<String, ?>> whenUnknown = new HashMap<>();
    private final Map<String, String> fieldNames = new HashMap<>();
    private final Map<String, Substitute> componentSubstitutes = new HashMap<>();
    private final Set<String> inlined = new HashSet<>();

    /** Creates an empty rule set. */
    public Rules() {}

    /** Sends every value of a type as another type. The reader throws {@link IllegalArgumentException} for bad input. */
    public <J, S> Rules send(Class<J> type, Class<S> as, Function<J, S> writer, Function<S, J> reader) {
        substitutes.put(type, Substitute.of(type, as, writer, reader));
        return this;
    }

    /** Sends one component as another type, or validates it. */
    public Rules send(Class<? extends Record> type, String component, Substitute as) {
        componentSubstitutes.put(checkedKey(type, component), as);
        return this;
    }

    /** Names the field of a component. */
    public Rules rename(Class<? extends Record> type, String component, String field) {
        fieldNames.put(checkedKey(type, component), field);
        return this;
    }

    /** Flattens a record component into the fields of the enclosing message. */
    public Rules inline(Class<? extends Record> type, String component) {
        inlined.add(checkedKey(type, component));
        return this;
    }

    /** The value of an unset field of this type. Without this rule, protobuf's default value is converted. */
    public <J> Rules whenAbsent(Class<J> type, Supplier<J> value) {
        whenAbsent.put(type, value);
        return this;
    }

    /** The value of an unspecified or unknown enum constant, given its protobuf name. Without this rule, the constant is rejected. */
    public <E extends Enum<E>> Rules whenUnknown(Class<E> type, Function<String, E> value) {
        whenUnknown.put(type, value);
        return this;
    }

    Optional<Substitute> substitute(Class<?> type) {
        return Optional.ofNullable(substitutes.get(type));
    }

    Optional<Substitute> substitute(Class<?> type, String component) {
        return Optional.ofNullable(componentSubstitutes.get(key(type, component)));
    }

    Optional<String> fieldName(Class<?> type, String component) {
        return Optional.ofNullable(fieldNames.get(key(type, component)));
    }

    boolean isInlined(Class<?> type, String component) {
        return inlined.contains(key(type, component));
    }

    Optional<Supplier<?>> absent(Class<?> type) {
        return Optional.ofNullable(whenAbsent.get(type));
    }

    Optional<Function<String, ?>> unknown(Class<?> type) {
        return Optional.ofNullable(whenUnknown.get(type));
    }

    private static String key(Class<?> type, String component) {
        return type.getName() + "." + component;
    }

    /** Checks the name, because a misspelled rule would be silently ignored, along with its validation. */
    private static String checkedKey(Class<?> type, String component) {
        if (Arrays.stream(type.getRecordComponents())
                .noneMatch(each -> each.getName().equals(component))) {
            throw new IllegalStateException("a rule refers to " + key(type, component) + ", which does not exist");
        }
        return key(type, component);
    }
}
