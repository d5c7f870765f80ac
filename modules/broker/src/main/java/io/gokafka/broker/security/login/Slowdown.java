package io.gokafka.broker.security.login;

import io.gokafka.broker.group.text.Printable;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.LongSupplier;

/**
 * Slows down the guessing of passwords. After three failures for a user from an address, its logins from there take turns, with pauses
 * that double up to two seconds. Right passwords wait as well: else a guesser would know the outcome without waiting. Other users at
 * that address, and the same user elsewhere, are not held up.
 *
 * <p>Threading: safe for use by several threads. It only computes the times.
 */
final class Slowdown {
    private static final int FREE_FOR_USER = 3;
    private static final int FREE_FOR_ADDRESS = 30;
    private static final long FIRST_PAUSE = Duration.ofMillis(125).toNanos();
    private static final int DOUBLINGS = 4;
    private static final long LONGEST_QUEUE = Duration.ofSeconds(8).toNanos();
    private static final long MEMORY = Duration.ofMinutes(10).toNanos();
    private static final int MOST = 20_000;

    private record Failures(int count, long next) {}

    private final LongSupplier nanos;
    private final SequencedMap<String, Failures> failures = new LinkedHashMap<>();

    Slowdown(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** How long a login waits before it is checked; empty when too many wait already. */
    synchronized Optional<Duration> turn(String host, String user) {
        Failures known = current(key(host, user));
        if (known.count() < FREE_FOR_USER) {
            return Optional.of(Duration.ZERO);
        }
        long now = nanos.getAsLong();
        long wait = Math.max(0, known.next() - now) + pause(known.count() - FREE_FOR_USER);
        if (wait > LONGEST_QUEUE) {
            return Optional.empty();
        }
        failures.putLast(key(host, user), new Failures(known.count(), now + wait));
        return Optional.of(Duration.ofNanos(wait));
    }

    /** Counts a failure, and tells how long its answer waits: that slows an address which tries many users. */
    synchronized Duration failed(String host, String user) {
        var _ = count(key(host, user));
        int ofAddress = count(host);
        return ofAddress < FREE_FOR_ADDRESS ? Duration.ZERO : Duration.ofNanos(pause(ofAddress - FREE_FOR_ADDRESS));
    }

    synchronized void succeeded(String host, String user) {
        failures.remove(key(host, user));
    }

    private int count(String key) {
        Failures known = current(key);
        failures.putLast(key, new Failures(known.count() + 1, Math.max(known.next(), nanos.getAsLong())));
        if (failures.size() > MOST) {
            failures.pollFirstEntry();
        }
        return known.count() + 1;
    }

    private Failures current(String key) {
        long now = nanos.getAsLong();
        Failures known = failures.get(key);
        return known == null || now - known.next() > MEMORY ? new Failures(0, now) : known;
    }

    private static long pause(int beyondFree) {
        return FIRST_PAUSE << Math.min(beyondFree, DOUBLINGS);
    }

    private static String key(String host, String user) {
        return host + " " + Printable.text(user);
    }
}
