package io.gokafka.broker.partition;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.BinaryOperator;

/**
 * A value that log entries set, such as the log start offset. An entry takes effect only when it is committed. The value never goes back.
 *
 * <p>Threading: {@link #get} for any thread, the rest for one at a time.
 */
final class CommittedMark<T> {
    private record Pending<T>(long index, T value) {}

    private final Deque<Pending<T>> pending = new ArrayDeque<>();
    private final BinaryOperator<T> together;
    private volatile T value;

    /** @param together merges the current value with an entry's value */
    CommittedMark(T none, BinaryOperator<T> together) {
        this.value = none;
        this.together = together;
    }

    /** The committed value. */
    T get() {
        return value;
    }

    /** An entry with a new value was appended, and is not known to be committed. */
    void appended(long index, T newValue) {
        pending.addLast(new Pending<>(index, newValue));
    }

    /** Forgets the uncommitted entries, which may have been truncated. */
    void forgetPending() {
        pending.clear();
    }

    /** Merges a committed value, such as a snapshot's. */
    void restored(T newValue) {
        value = together.apply(value, newValue);
    }

    /** Entries up to an index are committed. */
    void committed(long index) {
        while (!pending.isEmpty() && pending.getFirst().index() <= index) {
            restored(pending.removeFirst().value());
        }
    }
}
