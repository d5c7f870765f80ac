package io.gokafka.api.security;

import io.gokafka.api.request.RequestContext;
import java.util.OptionalDouble;

/**
 * Counts what clients use. The transport holds a client back for the time that it is told.
 *
 * <p><b>Threading.</b> Safe for use by several threads; nothing waits.
 */
public interface Quotas {
    /** No limits. */
    Quotas NONE = (_, _, _) -> 0;

    /**
     * Counts a use.
     *
     * @param amount bytes, or requests; 0 only asks
     * @return milliseconds until the client is within its quota again; 0 when it is
     */
    int use(RequestContext client, QuotaType type, long amount);

    /** The client's quota in bytes, or requests, a second; empty when it has none, and by default. */
    default OptionalDouble rate(RequestContext client, QuotaType type) {
        return OptionalDouble.empty();
    }
}
