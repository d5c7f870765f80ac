package io.gokafka.transport.grpc.codec.derive;

import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Converts Java enums to protobuf enums and to strings. */
public final class Enums {
    private Enums() {}

    /**
     * Looks up a constant by its uppercase or lowercase name.
     *
     * @throws IllegalArgumentException if there is no such constant
     */
    public static <E> E constant(Class<E> type, String name) {
        for (E constant : type.getEnumConstants()) {
            if (((Enum<?>) constant).name().equalsIgnoreCase(name)) {
                return constant;
            }
        }
        throw new IllegalArgumentException("'" + name + "' is not one of " + Arrays.toString(type.getEnumConstants()));
    }

    static Conversion asString(Class<?> type) {
        return new Conversion(constant -> ((Enum<?>) constant).name(), name -> constant(type, (String) name));
    }

    static Conversion asEnum(Class<?> type, Field field, Optional<Function<String, ?>> whenUnknown) {
        EnumDescriptor protobuf = field.descriptor().getEnumType();
        String prefix = Derivation.snakeCase(protobuf.getName()).toUpperCase(Locale.ROOT) + "_";
        Object[] constants = type.getEnumConstants();
        EnumValueDescriptor[] byOrdinal = new EnumValueDescriptor[constants.length];
        Map<EnumValueDescriptor, Object> byValue = new HashMap<>();
        for (int i = 0; i < constants.length; i++) {
            String name = prefix + ((Enum<?>) constants[i]).name();
            byOrdinal[i] = protobuf.findValueByName(name);
            if (byOrdinal[i] == null) {
                throw field.cannotHold(type, "add " + name + " to " + protobuf.getFullName());
            }
            byValue.put(byOrdinal[i], constants[i]);
        }
        Function<String, ?> unknown = whenUnknown.orElse(name -> {
            throw new IllegalArgumentException(
                    field.descriptor().getName() + " must be one of " + Arrays.toString(byOrdinal) + ", not " + name);
        });
        return new Conversion(constant -> byOrdinal[ordinal(constant)], value -> {
            Object constant = byValue.get((EnumValueDescriptor) value);
            return constant != null ? constant : unknown.apply(name((EnumValueDescriptor) value));
        });
    }

    @SuppressWarnings("EnumOrdinal") // indexes an array built from the same enum
    private static int ordinal(Object constant) {
        return ((Enum<?>) constant).ordinal();
    }

    /** The name in the generated enum. A number that the {@code .proto} file lacks has no index. */
    private static String name(EnumValueDescriptor value) {
        return value.getIndex() < 0 ? "UNRECOGNIZED" : value.getName();
    }
}
