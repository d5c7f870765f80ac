package io.gokafka.broker.clock;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The periods in which a broker has served clients, in milliseconds since the epoch. Immutable.
 *
 * @param first the start of the record, before which nothing is known
 * @param last the latest time at which the broker was serving
 * @param setBack the last time that the clock went back by more than a day, from this span's end to its start
 * @param outages oldest first
 */
public record Uptime(long first, long last, Span setBack, List<Span> outages) {
    /** A shorter interruption counts as uptime, so that restarts do not postpone expiry. */
    private static final long MIN_OUTAGE = Duration.ofHours(1).toMillis();

    private static final long DAY = Duration.ofDays(1).toMillis();
    static final int MAX_OUTAGES = 64;

    public Uptime {
        outages = List.copyOf(outages);
    }

    /** The time between two moments. */
    public record Span(long start, long end) {}

    /** The uptime of a broker that is serving for the first time. */
    public static Uptime beginningAt(long now) {
        return new Uptime(now, now, new Span(0, 0), List.of());
    }

    /**
     * Records that the broker is serving now.
     *
     * @param wasInterrupted whether the broker has not served since {@link #last}
     */
    public Uptime servingAt(long now, boolean wasInterrupted) {
        List<Span> kept = new ArrayList<>();
        for (Span outage : outages) {
            if (outage.start() < now) { // an outage in the future was measured by a wrong clock
                kept.add(new Span(outage.start(), Math.min(outage.end(), now)));
            }
        }
        if (wasInterrupted && now - last >= MIN_OUTAGE) {
            kept.add(new Span(last, now));
        }
        return new Uptime(
                Math.min(first, now),
                now,
                last - now > DAY ? new Span(now, last) : setBack,
                kept.subList(Math.max(0, kept.size() - MAX_OUTAGES), kept.size()));
    }

    /**
     * Whether the broker has served for this many milliseconds since a stored time.
     *
     * @param reached see {@link BrokerClock#reachedMillis}
     * @param now see {@link BrokerClock#millis}
     */
    boolean hasServedFor(long span, long stored, long reached, long now) {
        boolean isFromBeforeSetBack = stored > now + DAY && stored <= setBack.end() + MIN_OUTAGE;
        long since = isFromBeforeSetBack ? setBack.start() : stored;
        long served = reached - since;
        for (int i = 0; i < outages.size() && served >= span; i++) {
            Span outage = outages.get(i);
            served -= Math.max(0, outage.end() - Math.max(outage.start(), since));
        }
        // The cluster may have been down just before this broker's first start.
        return served >= span && reached - first >= Math.min(span, DAY);
    }
}
