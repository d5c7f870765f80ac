package io.gokafka.broker.feature.schema;

import io.gokafka.api.request.RequestException;
import io.gokafka.broker.feature.schema.state.SchemasState;
import io.gokafka.broker.state.Decision;
import java.util.function.Function;

/**
 * The registry's state on its leader. Every response and rejection is confirmed by a majority.
 *
 * <p>Threading: thread-safe. Both methods block, and their functions run on the state's thread and must be fast. Errors: {@link
 * RequestException}, with {@code NOT_LEADER} if another replica is or may be the leader.
 */
interface Registry {
    /** Reads a state that includes every change acknowledged before the call. */
    <T> T read(Function<SchemasState, T> query) throws InterruptedException;

    /** Runs a decision after all earlier ones, and returns once its records are committed. */
    <T> T decide(Function<SchemasState, Decision<T>> operation) throws InterruptedException;

    /** A value that changes with each committed change. It is this replica's unconfirmed view. */
    default String revision() {
        return "none";
    }
}
