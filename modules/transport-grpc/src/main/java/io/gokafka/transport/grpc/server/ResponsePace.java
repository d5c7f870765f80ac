package io.gokafka.transport.grpc.server;

import io.gokafka.common.memory.MemoryBudget;
import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.ServerTransportFilter;
import java.time.Duration;

/**
 * Sizes a connection's fetch responses to what its client can read in a short time, because a response holds memory until then. The size
 * starts small and grows quickly.
 *
 * <p>Thread-safe. If two responses finish at once, either may set the size.
 */
final class ResponsePace {
    /** The connection attribute. */
    static final Attributes.Key<ResponsePace> OF_CONNECTION = Attributes.Key.create("gokafka-answer-pace");

    private static final int FIRST = 256 << 10;
    private static final int MIN_BYTES = 64 << 10;
    private static final int GROWTH = 4;
    private static final long MOMENT_NANOS = Duration.ofMillis(500).toNanos();

    private static final Context.Key<ResponsePace> OF_CALL =
            Context.keyWithDefault("gokafka-answer-pace", new ResponsePace());

    private volatile int limit = FIRST;

    /** Creates a pace for each connection. */
    static final class Filter extends ServerTransportFilter {
        @Override
        public Attributes transportReady(Attributes connection) {
            return connection.toBuilder().set(OF_CONNECTION, new ResponsePace()).build();
        }
    }

    /** Adds the connection's pace to a context, for {@link #current}. */
    static Context in(Context context, Attributes connection) {
        ResponsePace pace = connection.get(OF_CONNECTION);
        return pace == null ? context : context.withValue(OF_CALL, pace);
    }

    /** The pace of the current call's connection. */
    static ResponsePace current() {
        return OF_CALL.get();
    }

    /** The size limit of the next response, which is at most a quarter of the remaining budget. A single larger batch is still sent. */
    int limit(MemoryBudget answers) {
        return (int) Math.min(limit, Math.max(MIN_BYTES, answers.available() / 4));
    }

    /** Records how long the client took to read or abandon a response. */
    void taken(long bytes, long nanos) {
        long inAMoment = (long) ((double) bytes * MOMENT_NANOS / Math.max(nanos, 1));
        if (inAMoment < limit) {
            if (nanos > MOMENT_NANOS) { // a small response says nothing about the client's speed
                limit = (int) Math.max(inAMoment, MIN_BYTES);
            }
        } else if (bytes >= limit / GROWTH) {
            limit = (int) Math.min(inAMoment, Math.min((long) limit * GROWTH, Integer.MAX_VALUE));
        }
    }
}
