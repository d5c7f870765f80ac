package io.gokafka.broker.feature.schema.decision;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.feature.schema.state.SchemasState;

/**
 * The bound of the registry. Each replica has the whole registry in memory.
 *
 * @param maxBytes the setting {@code registry-max-bytes}
 */
public record Capacity(long maxBytes) {
    void check(SchemasState state, long addedBytes) {
        long bytes = state.figures().bytes();
        if (bytes + addedBytes > maxBytes) {
            throw new RequestException(
                    ErrorCode.SCHEMA_CHANGE_NOT_PERMITTED,
                    "the registry is full: it holds " + bytes + " bytes, the change needs " + addedBytes
                            + ", and registry-max-bytes is " + maxBytes
                            + ". Delete versions permanently, or raise the setting on all brokers");
        }
    }
}
