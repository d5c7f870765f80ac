package io.gokafka.broker.feature.contract;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.ShareState;
import io.gokafka.api.source.SourceGroups.FinishedJobs;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A share group's progress in each partition that it has used, as portable state. */
public record QueuePositions(Map<TopicPartition, Position> positions) {
    /** The kind of this state, which has one part per group. */
    public static final String KIND = "queues";

    /**
     * The unfinished jobs: everything from {@code end} onward, plus some ranges before it.
     *
     * @param unfinished the ranges before {@code end}, in ascending order
     */
    public record Position(long end, List<ShareState.Range> unfinished) {
        public Position {
            unfinished = List.copyOf(unfinished);
        }

        /** All jobs before this offset are finished. */
        public long start() {
            return unfinished.isEmpty() ? end : unfinished.getFirst().firstOffset();
        }
    }

    /**
     * Builds positions from a cluster that reports start offsets, and possibly the finished jobs after them. All other jobs restart at
     * their first attempt.
     */
    public static QueuePositions of(Map<TopicPartition, Long> starts, List<FinishedJobs> finished) {
        Map<TopicPartition, List<FinishedJobs>> byPartition = finished.stream()
                .sorted(Comparator.comparingLong(FinishedJobs::firstOffset))
                .collect(Collectors.groupingBy(FinishedJobs::partition));
        Map<TopicPartition, Position> positions = new TreeMap<>();
        starts.forEach((partition, start) ->
                positions.put(partition, position(start, byPartition.getOrDefault(partition, List.of()))));
        return new QueuePositions(positions);
    }

    private static Position position(long start, List<FinishedJobs> ascending) {
        long end = start;
        List<ShareState.Range> unfinished = new ArrayList<>();
        for (FinishedJobs jobs : ascending) {
            if (jobs.firstOffset() > end) {
                unfinished.add(new ShareState.Range(end, jobs.firstOffset() - 1, ShareState.Stage.AVAILABLE, 0, 0));
            }
            end = Math.max(end, jobs.lastOffset() + 1);
        }
        return new Position(end, unfinished);
    }
}
