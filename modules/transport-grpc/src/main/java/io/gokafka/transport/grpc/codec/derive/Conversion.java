package io.gokafka.transport.grpc.codec.derive;

import java.util.function.Function;

/**
 * Converts a value in both directions. Safe for use by several threads.
 *
 * @param writer from the Java value to the value that protobuf holds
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

    /** Writes with this conversion first, and reads with this conversion last. */
    Conversion then(Conversion next) {
        return new Conversion(writer.andThen(next.writer), reader.compose(next.reader));
    }
}
