package io.gokafka.broker.feature.management.incident;

import java.time.Duration;
import java.util.Optional;

/**
 * Aggregates partition leader changes. A line is due when the changes pause, or after a minute. While they continue, lines are spaced
 * further apart, up to a minute. Times come from {@link System#nanoTime}. Single-threaded.
 */
final class LeaderChanges {
    private static final long SETTLED = Duration.ofSeconds(2).toNanos();
    private static final long MIN_GAP = Duration.ofSeconds(5).toNanos();
    private static final long MAX_GAP = Duration.ofMinutes(1).toNanos();

    private BrokerCounts formerLeaders = new BrokerCounts();
    private BrokerCounts newLeaders = new BrokerCounts();
    private long firstChange;
    private long lastChange;
    private long loggedAt;

    /** The minimum time until the next line; 0 before the first. */
    private long gap;

    /** Adds the changes from one count, and returns a line if one is due. */
    Optional<String> observe(PartitionCensus.Result partitions, long now) {
        if (partitions.newLeaders().total() > 0) {
            firstChange = newLeaders.total() == 0 ? now : firstChange;
            lastChange = now;
            formerLeaders.addAll(partitions.formerLeaders());
            newLeaders.addAll(partitions.newLeaders());
        }
        boolean isComplete = now - lastChange >= SETTLED || now - firstChange >= MAX_GAP;
        if (newLeaders.total() == 0 || !isComplete || (gap > 0 && now - loggedAt < gap)) {
            return Optional.empty();
        }
        gap = gap == 0 || firstChange - loggedAt >= MAX_GAP ? MIN_GAP : Math.min(2 * gap, MAX_GAP);
        loggedAt = now;
        String line = IncidentText.count(newLeaders.total(), "partition leader change") + ": from " + formerLeaders
                + " to " + newLeaders;
        formerLeaders = new BrokerCounts();
        newLeaders = new BrokerCounts();
        return Optional.of(line);
    }
}
