package io.gokafka.transport.grpc.codec.derive;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Supplier;

/** The slot implementations, which run for every message. {@link Derivation} chooses among them once per type. */
final class Slots {
    private Slots() {}

    static Slot plain(FieldDescriptor field, Conversion conversion) {
        return new Slot(
                (value, message) -> message.setField(field, conversion.write(value)),
                message -> conversion.read(message.getField(field)));
    }

    /** Always writes the field, and reads an unset field as the supplier's value. */
    static Slot orElse(FieldDescriptor field, Conversion conversion, Supplier<?> absent) {
        Slot plain = plain(field, conversion);
        return new Slot(
                plain.writer(),
                message -> message.hasField(field) ? plain.reader().apply(message) : absent.get());
    }

    /** Maps one value, such as -1, to an unset field. */
    static Slot unsetFor(Object absent, FieldDescriptor field, Conversion conversion) {
        return new Slot(
                (value, message) -> {
                    if (!absent.equals(value)) {
                        message.setField(field, conversion.write(value));
                    }
                },
                message -> message.hasField(field) ? conversion.read(message.getField(field)) : absent);
    }

    static Slot optional(FieldDescriptor field, Conversion content) {
        Conversion unwrap = new Conversion(value -> ((Optional<?>) value).orElseThrow(), Optional::of);
        return unsetFor(Optional.empty(), field, unwrap.then(content));
    }

    static Slot optionalInt(FieldDescriptor field, Conversion content) {
        Conversion unwrap =
                new Conversion(value -> ((OptionalInt) value).orElseThrow(), value -> OptionalInt.of((Integer) value));
        return unsetFor(OptionalInt.empty(), field, unwrap.then(content));
    }

    static Slot optionalLong(FieldDescriptor field, Conversion content) {
        Conversion unwrap =
                new Conversion(value -> ((OptionalLong) value).orElseThrow(), value -> OptionalLong.of((Long) value));
        return unsetFor(OptionalLong.empty(), field, unwrap.then(content));
    }

    static Slot list(FieldDescriptor field, Conversion element) {
        return new Slot(
                (values, message) -> {
                    for (Object value : (Collection<?>) values) {
                        message.addRepeatedField(field, element.write(value));
                    }
                },
                message -> {
                    List<?> received = (List<?>) message.getField(field);
                    List<Object> values = new ArrayList<>(received.size());
                    for (Object value : received) {
                        values.add(element.read(value));
                    }
                    return List.copyOf(values);
                });
    }

    /** A {@link HashSet} stays fast when a client chooses elements with equal hash codes. {@code Set.copyOf} does not. */
    static Slot set(FieldDescriptor field, Conversion element) {
        Slot list = list(field, element);
        return new Slot(
                list.writer(),
                message -> Collections.unmodifiableSet(
                        new HashSet<>((List<?>) list.reader().apply(message))));
    }

    /**
     * A map encoded as repeated entries. Duplicate keys are rejected.
     *
     * @param keyName what the error calls a key
     */
    static Slot map(Field field, Slot key, Slot value, String keyName) {
        FieldDescriptor entries = field.descriptor();
        Message prototype = field.prototype();
        return new Slot(
                (map, message) -> {
                    for (Map.Entry<?, ?> each : ((Map<?, ?>) map).entrySet()) {
                        Message.Builder entry = prototype.newBuilderForType();
                        key.writer().accept(each.getKey(), entry);
                        value.writer().accept(each.getValue(), entry);
                        message.addRepeatedField(entries, entry.build());
                    }
                },
                message -> readMap((List<?>) message.getField(entries), key, value, keyName));
    }

    private static Map<Object, Object> readMap(List<?> entries, Slot key, Slot value, String keyName) {
        Map<Object, Object> map = HashMap.newHashMap(entries.size());
        for (Object entry : entries) {
            Object read = key.reader().apply((Message) entry);
            if (map.putIfAbsent(read, value.reader().apply((Message) entry)) != null) {
                throw new IllegalArgumentException(keyName + " " + read + " is specified more than once");
            }
        }
        return Collections.unmodifiableMap(map);
    }

    /** A record, with a slot for each component. Components are read in their order, so the first bad component is reported. */
    static Slot record(Class<?> type, List<Slot> slots) {
        RecordComponent[] components = type.getRecordComponents();
        Method[] accessors =
                Arrays.stream(components).map(RecordComponent::getAccessor).toArray(Method[]::new);
        Constructor<?> constructor = constructor(type, components);
        return new Slot(
                (record, message) -> {
                    for (int i = 0; i < accessors.length; i++) {
                        slots.get(i).writer().accept(get(accessors[i], record), message);
                    }
                },
                message -> {
                    Object[] values = new Object[accessors.length];
                    for (int i = 0; i < values.length; i++) {
                        values[i] = slots.get(i).reader().apply(message);
                    }
                    return create(constructor, values);
                });
    }

    private static Constructor<?> constructor(Class<?> type, RecordComponent[] components) {
        try {
            return type.getConstructor(
                    Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new));
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException("record " + type.getName() + " is not public", e);
        }
    }

    private static Object get(Method accessor, Object record) {
        try {
            return accessor.invoke(record);
        } catch (ReflectiveOperationException e) {
            throw unwrapped(e);
        }
    }

    private static Object create(Constructor<?> constructor, Object[] values) {
        try {
            return constructor.newInstance(values);
        } catch (ReflectiveOperationException e) {
            throw unwrapped(e);
        }
    }

    /** Unwraps the exception with which a record's constructor rejects bad input, so that the sender sees it. */
    private static RuntimeException unwrapped(ReflectiveOperationException e) {
        Throwable thrown = e instanceof InvocationTargetException ? e.getCause() : e;
        if (thrown instanceof Error error) {
            throw error;
        }
        return thrown instanceof RuntimeException refusal ? refusal : new IllegalStateException(e);
    }
}
