package io.gokafka.transport.grpc.codec.derive;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import com.google.protobuf.Message;
import com.google.protobuf.UnsafeByteOperations;
import io.gokafka.api.TopicPartition;
import java.lang.invoke.MethodType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Matches a Java type to a protobuf message, as described in the package comment. Thread-safe.
 *
 * <p>A type that does not fit its message is a bug, for which each method throws an {@link IllegalStateException} that says what to change.
 */
public final class Derivation {
    private static final Map<Class<?>, JavaType> SCALARS = Map.of(
            String.class, JavaType.STRING,
            Boolean.class, JavaType.BOOLEAN,
            Integer.class, JavaType.INT,
            Long.class, JavaType.LONG,
            Double.class, JavaType.DOUBLE);

    private final Rules rules;

    /** The rules must not be modified afterward. */
    public Derivation(Rules rules) {
        this.rules = rules;
    }

    /**
     * The conversion between a type and a whole message.
     *
     * @param prototype the default instance of the message
     */
    public Conversion message(Type type, Message prototype) {
        Class<?> raw = raw(type);
        Optional<Substitute> substitute = rules.substitute(raw);
        if (substitute.isPresent()) {
            return substitute.get().conversion().then(message(substitute.get().sentAs(), prototype));
        }
        if (raw.isInstance(prototype)) {
            return Conversion.NONE;
        }
        if (raw.isRecord()) {
            FreeFields fields = new FreeFields(prototype);
            Slot record = record(raw, fields);
            fields.checkAllTaken(raw);
            return record.asMessage(prototype);
        }
        List<Field> fields = Field.allOf(prototype);
        if (type instanceof ParameterizedType && fields.size() == 1) {
            return slot(type, fields.getFirst()).asMessage(prototype);
        }
        throw new IllegalStateException(
                "message " + prototype.getDescriptorForType().getFullName() + " cannot hold a " + type.getTypeName()
                        + ": use a record, or add a rule that sends the type as this message");
    }

    private Slot record(Class<?> type, FreeFields fields) {
        List<Slot> slots = new ArrayList<>();
        for (RecordComponent component : type.getRecordComponents()) {
            slots.add(component(type, component, fields));
        }
        return Slots.record(type, slots);
    }

    private Slot component(Class<?> owner, RecordComponent component, FreeFields fields) {
        String name = component.getName();
        if (rules.isInlined(owner, name)) {
            return record(component.getType(), fields);
        }
        Field field = fields.take(rules.fieldName(owner, name).orElse(snakeCase(name)), owner.getName() + "." + name);
        Optional<Substitute> substitute = rules.substitute(owner, name);
        if (substitute.isEmpty()) {
            return slot(component.getGenericType(), field);
        }
        if (substitute.get().original() != raw(component.getType())) {
            throw field.cannotHold(
                    component.getType(),
                    "its rule is for " + substitute.get().original().getName());
        }
        return slot(substitute.get().sentAs(), field).after(substitute.get().conversion());
    }

    /** The slot of a whole field. */
    private Slot slot(Type type, Field field) {
        FieldDescriptor descriptor = field.descriptor();
        Class<?> raw = raw(type);
        if (descriptor.isRepeated()) {
            return repeated(type, field);
        }
        if (!descriptor.hasPresence()) {
            if (raw == Optional.class || raw == OptionalInt.class || raw == OptionalLong.class) {
                throw field.cannotHold(type, "make the field optional");
            }
            return Slots.plain(descriptor, value(type, field));
        }
        if (raw == Optional.class) {
            return Slots.optional(descriptor, value(argument(type, 0), field));
        }
        if (raw == OptionalInt.class) {
            return Slots.optionalInt(descriptor, value(Integer.class, field));
        }
        if (raw == OptionalLong.class) {
            return Slots.optionalLong(descriptor, value(Long.class, field));
        }
        if (raw == Long.class) {
            return Slots.unsetFor(-1L, descriptor, value(type, field));
        }
        if (raw == Integer.class) {
            return Slots.unsetFor(-1, descriptor, value(type, field));
        }
        Optional<Supplier<?>> absent = rules.absent(raw);
        return absent.isPresent()
                ? Slots.orElse(descriptor, value(type, field), absent.get())
                : Slots.plain(descriptor, value(type, field));
    }

    private Slot repeated(Type type, Field field) {
        Class<?> raw = raw(type);
        if (raw == List.class) {
            return Slots.list(field.descriptor(), value(argument(type, 0), field));
        }
        if (raw == Set.class) {
            return Slots.set(field.descriptor(), value(argument(type, 0), field));
        }
        if (raw == Map.class && field.holds(JavaType.MESSAGE)) {
            return map(type, field);
        }
        throw field.cannotHold(type, "a repeated field needs a List or a Set, and repeated messages may also be a Map");
    }

    private Slot map(Type type, Field field) {
        Type key = argument(type, 0);
        Type value = argument(type, 1);
        String keyName = raw(key) == TopicPartition.class ? "partition" : "key";
        List<Field> entry = Field.allOf(field.prototype());
        if (entry.size() == 2) {
            return Slots.map(field, slot(key, entry.getFirst()), slot(value, entry.getLast()), keyName);
        }
        if (!raw(key).isRecord() || !raw(value).isRecord()) {
            throw field.cannotHold(type, "give its message two fields, the key and the value");
        }
        FreeFields fields = new FreeFields(field.prototype());
        Slot map = Slots.map(field, record(raw(key), fields), record(raw(value), fields), keyName);
        fields.checkAllTaken(type);
        return map;
    }

    /** The conversion of one value of a field, which may be repeated or optional. */
    private Conversion value(Type type, Field field) {
        if (field.holds(JavaType.MESSAGE)) {
            return message(type, field.prototype());
        }
        Class<?> raw = raw(type);
        Optional<Substitute> substitute = rules.substitute(raw);
        if (substitute.isPresent()) {
            return substitute.get().conversion().then(value(substitute.get().sentAs(), field));
        }
        if (SCALARS.get(raw) == field.descriptor().getJavaType()) {
            return Conversion.NONE;
        }
        if (raw == ByteString.class && field.holds(JavaType.BYTE_STRING)) {
            return Conversion.NONE;
        }
        if (raw == byte[].class && field.holds(JavaType.BYTE_STRING)) {
            return new Conversion(
                    bytes -> UnsafeByteOperations.unsafeWrap((byte[]) bytes),
                    bytes -> ((ByteString) bytes).toByteArray());
        }
        if (raw.isEnum() && field.holds(JavaType.ENUM)) {
            return Enums.asEnum(raw, field, rules.unknown(raw));
        }
        if (raw.isEnum() && field.holds(JavaType.STRING)) {
            return Enums.asString(raw);
        }
        throw field.cannotHold(type, "change one of the two types, or add a rule that sends the type as another");
    }

    /** The class of a type; the wrapper class for a primitive type. */
    private static Class<?> raw(Type type) {
        Class<?> raw = (Class<?>) (type instanceof ParameterizedType generic ? generic.getRawType() : type);
        return raw.isPrimitive() ? MethodType.methodType(raw).wrap().returnType() : raw;
    }

    private static Type argument(Type type, int index) {
        return ((ParameterizedType) type).getActualTypeArguments()[index];
    }

    static String snakeCase(String camelCase) {
        StringBuilder snake = new StringBuilder();
        for (int i = 0; i < camelCase.length(); i++) {
            char letter = camelCase.charAt(i);
            if (i > 0 && Character.isUpperCase(letter)) {
                snake.append('_');
            }
            snake.append(Character.toLowerCase(letter));
        }
        return snake.toString();
    }

    /** The fields of a message that are not yet matched to a component. */
    private static final class FreeFields {
        private final String message;
        private final Map<String, Field> free = new LinkedHashMap<>();

        FreeFields(Message prototype) {
            message = prototype.getDescriptorForType().getFullName();
            Field.allOf(prototype).forEach(field -> free.put(field.descriptor().getName(), field));
        }

        Field take(String name, String component) {
            Field field = free.remove(free.containsKey(name) ? name : name + "_ms");
            if (field == null) {
                throw new IllegalStateException("message " + message + " has no field for " + component
                        + ": add the field " + name + ", or a rule that maps it to one of " + free.keySet());
            }
            return field;
        }

        void checkAllTaken(Type type) {
            if (!free.isEmpty()) {
                throw new IllegalStateException(type.getTypeName() + " has no component for the fields " + free.keySet()
                        + " of " + message + ": add a component for each field");
            }
        }
    }
}
