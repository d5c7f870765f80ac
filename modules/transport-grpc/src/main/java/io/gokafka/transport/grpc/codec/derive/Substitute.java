package io.gokafka.transport.grpc.codec.derive;

import java.util.function.Function;

/**
 * A Java type that is sent as another type: a UUID as a string, or a record as a message that is built by hand.
 *
 * @param original the type in the request; the wrapper class for a primitive type
 * @param sentAs a type that can be derived, or a generated message class
 * @param conversion between the two types
 */
public record Substitute(Class<?> original, Class<?> sentAs, Conversion conversion) {
    /** A substitute from its two functions. The reader throws {@link IllegalArgumentException} for bad input. */
    public static <J, S> Substitute of(
            Class<J> original, Class<S> sentAs, Function<J, S> writer, Function<S, J> reader) {
        return new Substitute(
                original,
                sentAs,
                new Conversion(value -> writer.apply(original.cast(value)), value -> reader.apply(sentAs.cast(value))));
    }
}
