package io.gokafka.client.cluster;

import io.gokafka.api.request.ErrorCode;

/** What an error code implies about a request's effects. */
public final class Outcomes {
    private Outcomes() {}

    /** Whether the request may have taken effect despite failing, or still might. */
    public static boolean mayHaveHappened(ErrorCode code) {
        return switch (code) {
            case INDETERMINATE, NOT_ENOUGH_REPLICAS_AFTER_APPEND, TIMEOUT, UNAVAILABLE, STORAGE_ERROR, INTERNAL -> true;
            default -> false;
        };
    }

    /** Whether the request should perhaps go to a different broker now. */
    public static boolean needsRerouting(ErrorCode code) {
        return switch (code) {
            case OVERLOADED, CONCURRENT_TRANSACTIONS -> false;
            default -> code.isRetriable();
        };
    }
}
