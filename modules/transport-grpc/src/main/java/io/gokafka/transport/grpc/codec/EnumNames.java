package io.gokafka.transport.grpc.codec;

import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Maps between two enums with the same constants, where the protobuf names have the prefix that its style guide requires.
 *
 * @param <J> the API's enum
 * @param <P> the protobuf enum
 */
final class EnumNames<J extends Enum<J>, P extends Enum<P>> {
    private final Map<J, P> toProto;
    private final Map<P, J> fromProto;

    EnumNames(Class<J> api, Class<P> proto, String prefix) {
        toProto = new EnumMap<>(api);
        fromProto = new EnumMap<>(proto);
        for (J constant : api.getEnumConstants()) {
            P twin = Enum.valueOf(proto, prefix + constant.name());
            toProto.put(constant, twin);
            fromProto.put(twin, constant);
        }
    }

    P write(J constant) {
        return Objects.requireNonNull(toProto.get(constant)); // every constant has a counterpart
    }

    /** Empty for "unspecified", and for unknown constants from a newer peer. */
    Optional<J> read(P constant) {
        return Optional.ofNullable(fromProto.get(constant));
    }
}
