package io.gokafka.broker.feature.management.console;

import io.gokafka.api.security.Session;
import io.gokafka.broker.limit.FairShare;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Limits concurrent calls, and divides them among users by the rule of {@link FairShare}. A free slot goes to the waiting user who holds
 * the fewest, and tied users take turns. Anonymous clients cannot be told apart, so they may take all slots.
 *
 * <p>Threading: thread-safe. The port's connection limit bounds the number of waiting calls.
 */
final class Slots {
    private final int limit;
    private final Map<String, Integer> held = new HashMap<>();

    /** The least recently served user is first. */
    private final SequencedMap<String, Deque<CountDownLatch>> waiting = new LinkedHashMap<>();

    private int used;

    Slots(int limit) {
        this.limit = limit;
    }

    /** Returns false on timeout. After true, the caller must {@link #release} the slot. */
    boolean acquire(String user, Duration timeout) throws InterruptedException {
        CountDownLatch granted = enqueue(user);
        boolean isAcquired = false;
        try {
            isAcquired = granted.await(timeout.toNanos(), TimeUnit.NANOSECONDS);
            return isAcquired;
        } finally {
            if (!isAcquired) {
                withdraw(user, granted);
            }
        }
    }

    /** The latch opens when the call has its slot. */
    synchronized CountDownLatch enqueue(String user) {
        CountDownLatch granted = new CountDownLatch(1);
        waiting.computeIfAbsent(user, _ -> new ArrayDeque<>()).add(granted);
        grant();
        return granted;
    }

    synchronized void release(String user) {
        used--;
        held.computeIfPresent(user, (_, count) -> count == 1 ? null : count - 1);
        grant();
    }

    private synchronized void withdraw(String user, CountDownLatch granted) {
        if (granted.getCount() == 0) {
            release(user);
        } else {
            waiting.computeIfPresent(user, (_, calls) -> calls.remove(granted) && calls.isEmpty() ? null : calls);
        }
    }

    private void grant() {
        for (Optional<String> next = nextUser(); next.isPresent(); next = nextUser()) {
            String user = next.get();
            Deque<CountDownLatch> calls = Objects.requireNonNull(waiting.remove(user));
            used++;
            held.merge(user, 1, Integer::sum);
            calls.remove().countDown();
            if (!calls.isEmpty()) {
                waiting.putLast(user, calls);
            }
        }
    }

    private Optional<String> nextUser() {
        return waiting.keySet().stream()
                .filter(user ->
                        FairShare.admits(limit, used, user.equals(Session.ANONYMOUS.user()) ? 0 : heldBy(user), 1))
                .min(Comparator.comparingInt(this::heldBy));
    }

    private int heldBy(String user) {
        return held.getOrDefault(user, 0);
    }
}
