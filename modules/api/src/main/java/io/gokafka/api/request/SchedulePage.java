package io.gokafka.api.request;

import io.gokafka.api.request.ListSchedules.Schedule;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * The merged {@link ListSchedules} responses of a topic's partitions. Immutable.
 *
 * @param target the topic that the records are delivered to
 * @param waiting the number of pending records in all partitions
 * @param lateness how long the earliest record has been due
 * @param problems why records are not being delivered, with the remedies
 * @param lastRefusals why each partition last rejected a producer's record, if it did within ten minutes
 * @param schedules sorted by due time, partition and offset; may be fewer than the limit if the records are large
 * @param hasMore whether more records follow this page
 */
public record SchedulePage(
        String target,
        long waiting,
        Duration lateness,
        List<String> problems,
        List<String> lastRefusals,
        List<Schedule> schedules,
        boolean hasMore) {
    private static final int CONCURRENT_REQUESTS = 8;
    private static final Comparator<Schedule> ORDER = Comparator.comparingLong(Schedule::deliverAt)
            .thenComparingInt(Schedule::partition)
            .thenComparingLong(Schedule::offset);

    public SchedulePage {
        problems = List.copyOf(problems);
        lastRefusals = List.copyOf(lastRefusals);
        schedules = List.copyOf(schedules);
    }

    /**
     * Where a page begins.
     *
     * @param time a due time, in milliseconds since the epoch
     */
    public record Position(long time, int partition, long offset) {
        /** Before all records. */
        public static final Position START = new Position(0, 0, 0);

        private ListSchedules request(String topic, int targetPartition, int limit) {
            return new ListSchedules(
                    topic,
                    targetPartition,
                    targetPartition < partition ? time + 1 : time,
                    targetPartition == partition ? offset : 0,
                    limit,
                    Optional.empty());
        }
    }

    /**
     * Reads a page from all partitions. Blocks, and propagates exceptions from {@code leader}.
     *
     * @param limit 0 to {@link ListSchedules#MAX_LIMIT}
     * @param leader sends a request to its partition's leader; called concurrently
     */
    public static SchedulePage read(
            Metadata.Topic topic, Position from, int limit, Function<ListSchedules, ListSchedules.Result> leader) {
        return topic.partitions().stream()
                .map(each -> from.request(topic.name(), each.partition(), limit))
                .gather(Gatherers.mapConcurrent(CONCURRENT_REQUESTS, leader))
                .map(SchedulePage::of)
                .reduce((one, other) -> one.merge(other, limit))
                .orElseThrow();
    }

    /** Where the next page begins; empty for the last page, and for a limit of 0. */
    public Optional<Position> next() {
        if (!hasMore || schedules.isEmpty()) {
            return Optional.empty();
        }
        Schedule last = schedules.getLast();
        return Optional.of(new Position(last.deliverAt(), last.partition(), last.offset() + 1));
    }

    /** The same statistics with different records. */
    public SchedulePage with(List<Schedule> records, boolean hasMoreRecords) {
        return new SchedulePage(target, waiting, lateness, problems, lastRefusals, records, hasMoreRecords);
    }

    private static SchedulePage of(ListSchedules.Result answer) {
        return new SchedulePage(
                answer.target(),
                answer.waiting(),
                answer.lateness(),
                unlessEmpty(answer.problem()),
                unlessEmpty(answer.lastRefusal()),
                answer.schedules(),
                answer.hasMore());
    }

    private SchedulePage merge(SchedulePage other, int limit) {
        List<Schedule> merged = Stream.concat(schedules.stream(), other.schedules.stream())
                .filter(record -> isCompleteUpTo(record) && other.isCompleteUpTo(record))
                .sorted(ORDER)
                .toList();
        return new SchedulePage(
                target,
                waiting + other.waiting,
                Collections.max(List.of(lateness, other.lateness)),
                union(problems, other.problems),
                union(lastRefusals, other.lastRefusals),
                merged.subList(0, Math.min(limit, merged.size())),
                hasMore || other.hasMore || merged.size() > limit);
    }

    /** A merged page must end where a partition's short page ends. Otherwise the next page would skip records of that partition. */
    private boolean isCompleteUpTo(Schedule record) {
        return !hasMore || (!schedules.isEmpty() && ORDER.compare(record, schedules.getLast()) <= 0);
    }

    private static List<String> unlessEmpty(String text) {
        return text.isEmpty() ? List.of() : List.of(text);
    }

    private static List<String> union(List<String> some, List<String> others) {
        return Stream.concat(some.stream(), others.stream()).distinct().toList();
    }
}
