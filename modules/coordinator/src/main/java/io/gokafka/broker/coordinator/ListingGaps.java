package io.gokafka.broker.coordinator;

import io.gokafka.api.BrokerId;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * The partitions that a client's listing may miss. A client joins the lists of all brokers, gets those lists at different moments, and repeats its
 * request only at a broker that has refused. So a partition falls into a gap in two cases:
 *
 * <ul>
 *   <li>The new leader answers before a change of the leader, and the old leader answers after the change.
 *   <li>The new leader did not serve when the listing began, and so is not asked.
 * </ul>
 *
 * <p>Threading: safe for use by several threads; never waits.
 */
final class ListingGaps {
    /** Longer than the pause before a retry, which is at most 1.2 seconds by the defaults of Kafka's clients. */
    static final Duration LIFETIME = Duration.ofSeconds(2);

    /** The brokers in {@code asked} list the partition themselves if they become its leader. */
    private record Gap(long since, Set<BrokerId> asked) {}

    private final LongSupplier nanos;
    private final Set<Integer> led = new HashSet<>();
    private final Map<Integer, Gap> gaps = new HashMap<>();

    ListingGaps(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Notes a new role of this broker's replica. */
    synchronized void onRole(int partition, boolean leads) {
        if (leads) {
            led.add(partition);
        } else if (led.remove(partition)) {
            gaps.put(partition, new Gap(nanos.getAsLong(), Set.of()));
        }
    }

    /** Ends the leadership of the partitions that are not open any more. */
    synchronized void retainLed(Predicate<Integer> isOpen) {
        List.copyOf(led).forEach(partition -> onRole(partition, isOpen.test(partition)));
    }

    /** The partitions for which this broker has a gap now, each with the leaders that close the gap themselves. */
    synchronized Map<Integer, Set<BrokerId>> open() {
        long now = nanos.getAsLong();
        gaps.values().removeIf(gap -> now - gap.since() > LIFETIME.toNanos());
        Map<Integer, Set<BrokerId>> open = new HashMap<>();
        gaps.forEach((partition, gap) -> open.put(partition, gap.asked()));
        led.forEach(partition -> open.put(partition, Set.of())); // the leadership may end while the list is made
        return open;
    }

    /** Keeps gaps open for the retry of a refused request. */
    synchronized void keep(Map<Integer, Set<BrokerId>> open) {
        long now = nanos.getAsLong();
        open.forEach((partition, asked) -> {
            Set<BrokerId> askedByAll = new HashSet<>(asked);
            Optional.ofNullable(gaps.get(partition)).map(Gap::asked).ifPresent(askedByAll::retainAll);
            gaps.put(partition, new Gap(now, askedByAll));
        });
    }
}
