package io.gokafka.broker.feature.share;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.QueueFigures;
import io.gokafka.api.request.ShareState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Compares one share group's stored states between checks, to find stalled partitions. No clock or I/O. Not thread-safe. */
final class GroupProgress {
    /** The parts of a stored state that acknowledgements change. The term is excluded, because a leader change is not progress. */
    private record Position(long epoch, long endOffset, int rangesHash) {
        static Position of(ShareState state) {
            return new Position(state.epoch(), state.endOffset(), state.ranges().hashCode());
        }
    }

    /**
     * A partition as of the last check.
     *
     * @param position empty if no member has ever fetched
     * @param since when the position was first seen, on the monotonic clock
     */
    private record Seen(Optional<Position> position, long since, boolean needsMember) {}

    private Map<TopicPartition, Seen> seen = Map.of();

    /** Whether a state is unchanged since the last check. Only those need to be measured. */
    boolean isUnchanged(TopicPartition partition, ShareState state) {
        Seen before = seen.get(partition);
        return before != null && before.position.equals(Optional.of(Position.of(state)));
    }

    /**
     * Records a check, and returns the stalled partitions. A partition must need a member in two consecutive checks, because a single one
     * may fall between a record's commit and its fetch.
     *
     * @param states the partitions to track; others are forgotten
     * @param stats the statistics of the unchanged states
     */
    List<TopicPartition> check(
            Map<TopicPartition, Optional<ShareState>> states, List<QueueFigures> stats, SharePartition.Moment now) {
        Map<TopicPartition, QueueFigures> measured = new HashMap<>();
        stats.forEach(each -> measured.put(new TopicPartition(each.topic(), each.partition()), each));
        long timeout = now.config().recordLockDuration().toNanos() / 2;
        Map<TopicPartition, Seen> next = new HashMap<>();
        List<TopicPartition> stalled = new ArrayList<>();
        states.forEach((partition, state) -> {
            Optional<Position> position = state.map(Position::of);
            Seen before = Optional.ofNullable(seen.get(partition))
                    .filter(known -> known.position.equals(position))
                    .orElseGet(() -> new Seen(position, now.nanos(), false));
            QueueFigures own = measured.get(partition);
            // Only a fetch sets the start offset, so a partition without a state needs a member even without records.
            boolean needsMember =
                    state.isEmpty() || (own != null && own.inFlight() == 0 && hasWork(state.get(), own, now.millis()));
            if (needsMember && before.needsMember && now.nanos() - before.since >= timeout) {
                stalled.add(partition);
            }
            next.put(partition, new Seen(position, before.since, needsMember));
        });
        seen = next;
        return stalled;
    }

    /** Whether a fetch would get records. */
    private static boolean hasWork(ShareState state, QueueFigures stats, long millis) {
        // At the range limit no member gets new records, so more members would not help.
        if (state.ranges().size() >= ShareServices.MAX_RANGES
                && state.ranges().stream()
                        .noneMatch(range -> range.stage() == ShareState.Stage.AVAILABLE && range.dueTime() <= millis)) {
            return false;
        }
        // Only the leader knows whether a key is free. A leader that reports these stats has loaded the queue, so its
        // StallReporter watches.
        if (stats.keyWaits().isPresent()) {
            return false;
        }
        // The lag excludes paused records that retention has deleted.
        long paused = state.ranges().stream()
                .filter(range -> range.dueTime() > millis && range.lastOffset() >= stats.startOffset())
                .mapToLong(range -> range.lastOffset() - Math.max(range.firstOffset(), stats.startOffset()) + 1)
                .sum();
        return stats.lag() - stats.deadPending() - paused > 0;
    }
}
