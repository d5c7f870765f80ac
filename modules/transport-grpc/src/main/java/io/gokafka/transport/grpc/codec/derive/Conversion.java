package io.gokafka.transport.grpc.codec.derive;

import java.util.function.Function;

/**
 * Converts a value in both directions. Thread-safe.
 *
 * @param writer converts the Java value to the protobuf value
 * @param reader the reverse; throws {@link IllegalArgumentException} for bad input
 */
public record Conversion(Function<Object, Object> writer, Function<Object, Object> reader) {
    static final Conversion NONE = new Conversion(Function.identity(), Function.identity());

    /** The value that protobuf holds. */
    public Object write(Object value) {
        return writer.apply(value);
    }

    /** The Java value. */
    public Object read(Object value) {
        return reader.apply(value);
    }

    /** Chains two conversions: this one runs first when writing, and last when reading. */
    Conversion then(Conversion next) {
        return new Conversion(writer.andThen(next.writer), reader.compose(next.reader));
    }
}
