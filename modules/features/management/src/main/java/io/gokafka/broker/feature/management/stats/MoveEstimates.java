package io.gokafka.broker.feature.management.stats;

import io.gokafka.api.BrokerId;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.DescribeStatus.Move;
import io.gokafka.api.request.ListReassignments.Reassignment;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;

/**
 * Estimates the progress and remaining time of reassignments. The rate is how fast the remaining bytes shrink, so it allows for producers.
 * Reassignments share the brokers' throttles, so a small one finishes first and the others then speed up. Pure.
 */
final class MoveEstimates {
    /** The rate is averaged over roughly this long, because a single poll may fall between two large batches. */
    private static final double AVERAGED_SECONDS = 10;

    /** If a poll without reassignments is older than this, it says too little about when they began. */
    private static final double RECENT_SECONDS = 5;

    /** A longer estimate means that the reassignments have stalled. */
    private static final double MAX_SECONDS = 30 * 86_400;

    private MoveEstimates() {}

    /**
     * The reassignments in progress, in order.
     *
     * @param stats finds a partition in the new snapshot
     */
    static List<Move> of(Readings now, Function<TopicPartition, Optional<PartitionStats>> stats, ClusterStats before) {
        List<Move> moves =
                now.moves().stream().map(move -> withoutEstimate(move, stats)).toList();
        double pace = pace(moves, stats, before, (now.time() - before.time()) / 1e3);
        Map<TopicPartition, Long> bytesUntilEnd = bytesUntilEnd(moves);
        return moves.stream()
                .map(move -> {
                    double seconds = bytesUntilEnd.getOrDefault(move.partition(), 0L) / pace;
                    return pace > 0 && seconds < MAX_SECONDS
                            ? new Move(
                                    move.partition(),
                                    move.to(),
                                    move.copied(),
                                    move.total(),
                                    OptionalLong.of(Math.round(seconds)))
                            : move;
                })
                .toList();
    }

    private static Move withoutEstimate(Reassignment move, Function<TopicPartition, Optional<PartitionStats>> stats) {
        TopicPartition name = new TopicPartition(move.topic(), move.partition());
        Optional<PartitionStats> found = stats.apply(name);
        long total = found.map(PartitionStats::bytes).orElse(0L) * move.adding().size();
        List<BrokerId> to = move.replicas().stream()
                .filter(id -> !move.removing().contains(id))
                .toList();
        return new Move(name, to, total - gap(found, move.adding()), total, OptionalLong.empty());
    }

    /** The bytes that these replicas are missing. */
    private static long gap(Optional<PartitionStats> partition, List<BrokerId> replicas) {
        return partition.stream()
                .flatMapToLong(stats -> replicas.stream().mapToLong(id -> stats.bytes() - stats.bytesOn(id)))
                .sum();
    }

    /** In bytes per second, or 0 if unknown. Includes reassignments that finished since the last poll. */
    private static double pace(
            List<Move> moves,
            Function<TopicPartition, Optional<PartitionStats>> stats,
            ClusterStats before,
            double seconds) {
        if (seconds <= 0 || (before.status().moves().isEmpty() && seconds > RECENT_SECONDS)) {
            return 0;
        }
        Map<TopicPartition, List<BrokerId>> targets = new HashMap<>();
        before.status().moves().forEach(move -> targets.put(move.partition(), move.to()));
        moves.forEach(move -> targets.put(move.partition(), move.to()));
        long closed = 0;
        for (Map.Entry<TopicPartition, List<BrokerId>> each : targets.entrySet()) {
            Optional<PartitionStats> earlier =
                    before.partition(each.getKey().topic(), each.getKey().partition());
            Optional<PartitionStats> later = stats.apply(each.getKey());
            // A canceled reassignment leaves a larger gap, and a deleted topic none. Neither says anything about the
            // rate.
            closed += later.isEmpty() ? 0 : Math.max(0, gap(earlier, each.getValue()) - gap(later, each.getValue()));
        }
        long secondsBefore = before.status().secondsLeftToMove().orElse(0);
        return secondsBefore == 0
                ? closed / seconds
                : (closed + AVERAGED_SECONDS * before.status().bytesLeftToMove() / secondsBefore)
                        / (seconds + AVERAGED_SECONDS);
    }

    /** For each reassignment, the total bytes that all of them copy before it finishes. */
    private static Map<TopicPartition, Long> bytesUntilEnd(List<Move> moves) {
        List<Move> smallestFirst = new ArrayList<>(moves);
        smallestFirst.sort(Comparator.comparingLong(move -> move.total() - move.copied()));
        Map<TopicPartition, Long> bytes = new HashMap<>();
        long ofEnded = 0;
        int running = moves.size();
        for (Move move : smallestFirst) {
            long left = move.total() - move.copied();
            bytes.put(move.partition(), ofEnded + left * running);
            ofEnded += left;
            running--;
        }
        return bytes;
    }
}
