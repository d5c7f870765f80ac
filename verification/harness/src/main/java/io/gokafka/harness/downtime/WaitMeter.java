package io.gokafka.harness.downtime;

import java.time.Duration;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.LongSupplier;

/**
 * Times the operations of one set of clients. An operation counts when it is under way between {@link #openWindow} and {@link #closeWindow}.
 * An operation that never ends counts too, so a lost record is a long wait. Safe for use by several threads.
 */
final class WaitMeter {
    private record Operation(Role role, String subject, long number) {}

    private final LongSupplier nanoTime;
    private final Map<Operation, Long> pendingSince = new HashMap<>();
    private final Map<Role, Map<String, Wait>> longest = new EnumMap<>(Role.class);
    private final Map<String, Integer> failures = new TreeMap<>();
    private boolean isClosed;

    WaitMeter(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    synchronized void begin(Role role, String subject, long number) {
        if (!isClosed) {
            pendingSince.put(new Operation(role, subject, number), nanoTime.getAsLong());
        }
    }

    /** Only the first end of an operation counts: a record may be delivered again. */
    synchronized void end(Role role, String subject, long number) {
        Long since = pendingSince.remove(new Operation(role, subject, number));
        if (since != null) {
            keepLongest(longest, role, new Wait(subject, age(since), true));
        }
    }

    synchronized void failed(Role role, Throwable error) {
        failures.merge("a " + role + " has failed with " + error.getClass().getSimpleName(), 1, Integer::sum);
    }

    /** Forgets the waits and errors so far. Pending operations count from now on. */
    synchronized void openWindow() {
        long now = nanoTime.getAsLong();
        pendingSince.replaceAll((_, _) -> now);
        longest.clear();
        failures.clear();
    }

    /** Forgets the pending operations too. */
    synchronized void reset() {
        pendingSince.clear();
        openWindow();
    }

    synchronized void closeWindow() {
        isClosed = true;
    }

    /** The number of partitions or groups in which an operation has ended. */
    synchronized int served(Role role) {
        return longest.getOrDefault(role, Map.of()).size();
    }

    /** The age of the oldest pending operation. */
    synchronized Optional<Duration> oldestPending() {
        return pendingSince.values().stream().map(this::age).max(Comparator.naturalOrder());
    }

    synchronized Downtime downtime() {
        Map<Role, Map<String, Wait>> all = new EnumMap<>(Role.class);
        longest.forEach((role, waits) -> all.put(role, new TreeMap<>(waits)));
        pendingSince.forEach((operation, since) ->
                keepLongest(all, operation.role(), new Wait(operation.subject(), age(since), false)));
        Map<Role, List<Wait>> lists = new EnumMap<>(Role.class);
        all.forEach((role, waits) -> lists.put(role, List.copyOf(waits.values())));
        return new Downtime(lists, new TreeMap<>(failures));
    }

    private Duration age(long since) {
        return Duration.ofNanos(nanoTime.getAsLong() - since);
    }

    private static void keepLongest(Map<Role, Map<String, Wait>> waits, Role role, Wait wait) {
        waits.computeIfAbsent(role, _ -> new TreeMap<>())
                .merge(wait.subject(), wait, BinaryOperator.maxBy(Comparator.comparing(Wait::time)));
    }
}
