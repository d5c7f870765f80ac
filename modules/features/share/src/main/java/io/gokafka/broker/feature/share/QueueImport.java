package io.gokafka.broker.feature.share;

import io.gokafka.api.consensus.ReplicaGroup;
import io.gokafka.api.request.ShareState;
import io.gokafka.api.request.ShareState.Range;
import io.gokafka.api.request.ShareState.Stage;
import io.gokafka.broker.feature.contract.QueuePositions.Position;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.state.FeatureLevel;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Decides how a queue's position follows its position in another cluster. Pure. */
final class QueueImport {
    private QueueImport() {}

    /**
     * The term for a state that is imported during a given partition term. It is negative, so both a reset and a leader that opens the
     * state for a worker raise it.
     */
    static long importedTerm(long partitionTerm) {
        return -1 - partitionTerm;
    }

    /** Whether the state has not been used on this cluster since its import. */
    static boolean isImported(ShareState state) {
        return state.term() < 0;
    }

    /** The term of the partition in which a state was last opened or imported. */
    static long partitionTermOf(ShareState state) {
        return isImported(state) ? importedTerm(state.term()) : state.term();
    }

    /**
     * The partition's term for an import. Below {@link FeatureLevel#REMOVALS} only 0 can be stored, which counts as earlier than any
     * recovery.
     */
    static long partitionTerm(ClusterImage image, ShareState.Key key) {
        ClusterImage.Leader leader = image.leaders().get(new ClusterImage.PartitionKey(key.topicId(), key.partition()));
        return leader != null && image.level().includes(FeatureLevel.REMOVALS) ? leader.term() : 0;
    }

    /**
     * Caps a position for a mirror or restored log that ends at an offset.
     *
     * @param keepsDeadJobs false for a link. A mirrored dead-letter topic accepts no writes, so a job with a pending dead letter is
     *     delivered once more
     */
    static Position within(Position there, long end, boolean keepsDeadJobs) {
        List<Range> ranges = there.unfinished().stream()
                .filter(range -> range.firstOffset() < end)
                .map(range -> new Range(
                        range.firstOffset(),
                        Math.min(range.lastOffset(), end - 1),
                        keepsDeadJobs ? range.stage() : Stage.AVAILABLE,
                        range.deliveryCount(),
                        range.dueTime()))
                .toList();
        // Merges adjacent ranges with the same state, as the coordinator does.
        ShareState.Key any = new ShareState.Key("", new UUID(0, 0), 0);
        ShareState state = new ShareState(any, 0, 0, Math.min(there.end(), end), ranges, 0, 0);
        return positionOf(new StoredShare(state, new StoredShare.Origin(0, 0)).toState());
    }

    /** Receipts are not valid in another cluster, so a job that one holds is available there. */
    static Position positionOf(ShareState state) {
        return new Position(
                state.endOffset(),
                state.ranges().stream()
                        .map(range -> new Range(
                                range.firstOffset(),
                                range.lastOffset(),
                                range.stage(),
                                range.isLocked() ? range.deliveryCount() - 1 : range.deliveryCount(),
                                range.isLocked() ? 0 : range.dueTime()))
                        .toList());
    }

    /**
     * Whether an import changes a state. An imported state may change in any way, but one that workers or an operator have changed here
     * only moves forward. An equal position is imported again after a recovery, to show that the lost records have been mirrored again.
     *
     * @param wanted empty if the other cluster has no position
     */
    static boolean changes(Optional<Position> wanted, Optional<ShareState> present, ClusterImage image) {
        if (present.isEmpty()) {
            return wanted.isPresent();
        }
        ShareState here = present.get();
        if (isImported(here)) {
            return !wanted.equals(Optional.of(positionOf(here)))
                    || ReplicaGroup.wasLedAloneBetween(partitionTermOf(here), partitionTerm(image, here.key()));
        }
        return wanted.filter(there -> there.start() > here.startOffset() || there.start() >= here.endOffset())
                .isPresent();
    }

    /** The state of a {@link ShareRecord.Imported}. */
    static ShareState state(ShareState.Key key, Optional<Position> wanted, Optional<ShareState> present) {
        return new ShareState(
                key,
                present.map(ShareState::epoch).orElse(0L),
                present.map(ShareState::term).orElse(0L),
                wanted.map(Position::end).orElse(-1L),
                wanted.map(Position::unfinished).orElse(List.of()),
                0,
                0);
    }
}
