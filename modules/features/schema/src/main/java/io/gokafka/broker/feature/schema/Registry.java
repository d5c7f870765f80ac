package io.gokafka.broker.feature.schema;

import io.gokafka.api.request.RequestException;
import io.gokafka.broker.feature.schema.state.SchemasState;
import io.gokafka.broker.state.Decision;
import java.util.function.Function;

/**
 * The registry's state as its leader has it. Every answer and every refusal is confirmed by a majority.
 *
 * <p>Threading: safe for use by several threads. Both methods block; their functions run on the state's thread and must be quick. Failure:
 * {@link RequestException}, with {@code NOT_LEADER} when another replica leads or may lead.
 */
interface Registry {
    /** Reads the state with every change that was answered before the call. */
    <T> T read(Function<SchemasState, T> query) throws InterruptedException;

    /** Decides, one decision after the other, and returns when the decision's records are committed. */
    <T> T decide(Function<SchemasState, Decision<T>> operation) throws InterruptedException;

    /** Changes with each committed change. It is this replica's view, and is not confirmed. */
    default String revision() {
        return "none";
    }
}
