package io.gokafka.api.request;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * The totals of a share group's {@link QueueFigures}. A total is empty if any partition's value is unknown, for example while it has no
 * leader.
 *
 * @param group the share group
 * @param waiting the records awaiting delivery
 * @param inFlight the records that members hold
 * @param retried the number of times that a record was released for redelivery
 * @param dead the number of records that were rejected or reached the delivery limit
 * @param deadPending the dead records waiting to be written to the dead-letter topic
 * @param oldestAgeSeconds the age of the oldest unfinished record; 0 if all are finished
 * @param delayed see {@link QueueFigures#delayed}
 * @param dropped see {@link QueueFigures#dropped}
 * @param expired see {@link QueueFigures#expired}
 */
public record QueueSummary(
        String group,
        OptionalLong waiting,
        OptionalLong inFlight,
        OptionalLong retried,
        OptionalLong dead,
        OptionalLong deadPending,
        OptionalLong oldestAgeSeconds,
        OptionalLong delayed,
        OptionalLong dropped,
        OptionalLong expired) {

    /**
     * Totals one group's partitions.
     *
     * @param now the current time, in milliseconds since the epoch
     */
    public static QueueSummary of(String group, Collection<QueueFigures> partitions, long now) {
        OptionalLong waiting = sum(partitions, QueueFigures::waiting);
        long oldest = partitions.stream()
                .mapToLong(QueueFigures::oldestTimestamp)
                .filter(timestamp -> timestamp >= 0)
                .reduce(now, Math::min);
        return new QueueSummary(
                group,
                waiting,
                sum(partitions, QueueFigures::inFlight),
                sum(partitions, QueueFigures::retried),
                sum(partitions, QueueFigures::dead),
                sum(partitions, QueueFigures::deadPending),
                waiting.isPresent() ? OptionalLong.of((now - oldest) / 1000) : OptionalLong.empty(),
                sum(partitions, QueueFigures::delayed),
                sum(partitions, QueueFigures::dropped),
                sum(partitions, QueueFigures::expired));
    }

    /** Totals each group, sorted by group name. */
    public static List<QueueSummary> byGroup(Collection<QueueFigures> partitions, long now) {
        return partitions.stream()
                .collect(Collectors.groupingBy(QueueFigures::group, TreeMap::new, Collectors.toList()))
                .entrySet()
                .stream()
                .map(group -> of(group.getKey(), group.getValue(), now))
                .toList();
    }

    /** The sum of {@link KeyWaits#blocked}. Empty when a partition has no such value. */
    public static OptionalLong blocked(Collection<QueueFigures> partitions) {
        return sum(partitions, each -> each.keyWaits().map(KeyWaits::blocked).orElse(-1L));
    }

    /** The partitions with records blocked by their key: first those where one key holds up the others, then by longest backlog. */
    public static List<QueueFigures> byLongestLine(Collection<QueueFigures> partitions) {
        Comparator<KeyWaits> severity =
                Comparator.comparing(KeyWaits::holdsUpOthers).thenComparingLong(KeyWaits::longestLine);
        return partitions.stream()
                .filter(each -> each.keyWaits()
                        .filter(waits -> waits.blockingOffset() >= 0)
                        .isPresent())
                .sorted(Comparator.comparing(each -> each.keyWaits().orElseThrow(), severity.reversed()))
                .toList();
    }

    private static OptionalLong sum(Collection<QueueFigures> partitions, ToLongFunction<QueueFigures> figure) {
        return partitions.stream().mapToLong(figure).anyMatch(value -> value < 0)
                ? OptionalLong.empty()
                : OptionalLong.of(partitions.stream().mapToLong(figure).sum());
    }
}
