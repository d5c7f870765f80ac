package io.gokafka.broker.feature.schema.decision;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.feature.schema.state.SchemasState;
import io.gokafka.broker.limit.FairShare;

/**
 * The registry's size limit. Every replica holds the entire registry in memory.
 *
 * @param maxBytes the setting {@code registry-max-bytes}
 * @param fair divides the bytes among the subjects' teams
 */
public record Capacity(long maxBytes, FairShare fair) {
    /** For an import, whose subjects arrive in a different order than their teams registered them. */
    Capacity undivided() {
        return new Capacity(maxBytes, FairShare.NONE);
    }

    void check(SchemasState state, String subject, long addedBytes) {
        fair.check(subject, addedBytes, maxBytes, state.use()).ifPresent(shortage -> {
            throw new RequestException(
                    ErrorCode.SCHEMA_CHANGE_NOT_PERMITTED,
                    "the registry is full: the change needs " + addedBytes + " bytes, but "
                            + shortage.describe("bytes (registry-max-bytes)")
                            + ". Permanently delete some versions, or ask an operator to increase the setting on all brokers");
        });
    }
}
