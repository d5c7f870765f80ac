package io.gokafka.api.source;

/**
 * The answer about one of several partitions, topics or groups. One may fail while the others are answered.
 *
 * @param <T> the value
 */
public sealed interface Outcome<T> {
    /**
     * The value.
     *
     * @throws SourceException the failure
     */
    T value();

    /** The source has answered. */
    record Answered<T>(T value) implements Outcome<T> {}

    /** The source has refused, or has not answered. */
    record Failed<T>(SourceException failure) implements Outcome<T> {
        @Override
        public T value() {
            throw failure;
        }
    }
}
