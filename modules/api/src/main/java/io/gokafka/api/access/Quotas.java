package io.gokafka.api.access;

import io.gokafka.api.request.RequestContext;
import io.gokafka.api.security.QuotaType;
import io.gokafka.api.security.Session;
import java.util.OptionalDouble;

/**
 * Tracks client usage against quotas. The transport throttles a client for the time returned.
 *
 * <p><b>Threading.</b> Thread-safe, and never blocks.
 */
public interface Quotas {
    /** No limits. */
    Quotas NONE = (_, _, _) -> 0;

    /**
     * Records usage.
     *
     * @param amount bytes or requests; 0 only queries, and a negative amount refunds what was {@linkplain #reserve reserved}
     * @return the milliseconds until the client is back within its quota; 0 if it already is
     */
    int use(RequestContext client, QuotaType type, long amount);

    /**
     * Records usage unless the client is already too far over its quota. The check and the update are atomic, so that many connections
     * cannot all spend the same allowance.
     *
     * @param amount bytes, requests or connections
     * @param maxWaitMillis the usage is not recorded if the result exceeds this
     * @return the milliseconds until the earlier usage is paid off; 0 if the client is within its quota
     */
    default int reserve(RequestContext client, QuotaType type, long amount, int maxWaitMillis) {
        int millis = use(client, type, 0);
        if (millis <= maxWaitMillis) {
            use(client, type, amount);
        }
        return millis;
    }

    /**
     * Counts a user's connection. {@code PortGuard} calls this on each login. The default counts nothing.
     *
     * @return an action to run once when the connection ends or switches to another user
     */
    default Runnable connected(Session session) {
        return () -> {};
    }

    /** The client's quota in bytes or requests per second; empty if it has none, which is the default. */
    default OptionalDouble rate(RequestContext client, QuotaType type) {
        return OptionalDouble.empty();
    }
}
