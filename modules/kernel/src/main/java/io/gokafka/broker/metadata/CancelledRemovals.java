package io.gokafka.broker.metadata;

import io.gokafka.api.BrokerId;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * Tells a removal that is asked for again from one that was cancelled meanwhile, and is only repeated: by a client that was told to wait, or has
 * waited in vain for an answer.
 *
 * <p>Threading: safe for use by several threads.
 */
final class CancelledRemovals {
    /** Clients repeat a request sooner than this. */
    static final Duration LATE_REPETITION = Duration.ofSeconds(2);

    /** An attempt to remove a broker, while it is under way. */
    final class Attempt implements AutoCloseable {
        private final BrokerId broker;
        private final long began = nanos.getAsLong();

        private Attempt(BrokerId broker) {
            this.broker = broker;
        }

        /** Whether the broker stays, as whoever wants it removed may not know yet. */
        boolean isLate() {
            Long at = cancelledAt.get(broker);
            return at != null
                    && (nanos.getAsLong() - at < LATE_REPETITION.toNanos()
                            || underWay.stream()
                                    .anyMatch(other -> other.broker.equals(broker) && other.began - at < 0));
        }

        @Override
        public void close() {
            underWay.remove(this);
            cancelledAt.computeIfPresent(broker, (id, at) -> began - at < 0 ? Long.valueOf(nanos.getAsLong()) : at);
        }
    }

    private final LongSupplier nanos;
    private final Map<BrokerId, Long> cancelledAt = new ConcurrentHashMap<>();
    private final Set<Attempt> underWay = ConcurrentHashMap.newKeySet();

    /** With a clock as {@link System#nanoTime}. */
    CancelledRemovals(LongSupplier nanos) {
        this.nanos = nanos;
    }

    Attempt begin(BrokerId broker) {
        Attempt begun = new Attempt(broker);
        underWay.add(begun);
        return begun;
    }

    void cancelled(BrokerId broker) {
        cancelledAt.put(broker, nanos.getAsLong());
    }
}
