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

/** How a queue's position follows the position in another cluster. Pure. */
final class QueueImport {
    private QueueImport() {}

    /**
     * The term of a state that is imported in a term of its partition. It is negative, so a leader that opens the state for a worker
     * raises it, and so does a reset.
     */
    static long importedTerm(long partitionTerm) {
        return -1 - partitionTerm;
    }

    /** Whether nobody on this cluster has used a state since its import. */
    static boolean isImported(ShareState state) {
        return state.term() < 0;
    }

    /** The term of the partition in which a state was last opened or imported. */
    static long partitionTermOf(ShareState state) {
        return isImported(state) ? importedTerm(state.term()) : state.term();
    }

    /** The partition's term for an import. 0 counts as earlier than any recovery, and is all that lower feature levels can store. */
    static long partitionTerm(ClusterImage image, ShareState.Key key) {
        ClusterImage.Leader leader = image.leaders().get(new ClusterImage.PartitionKey(key.topicId(), key.partition()));
        return leader != null && image.level().includes(FeatureLevel.REMOVALS) ? leader.term() : 0;
    }

    /**
     * A position for a copy that ends at an offset.
     *
     * @param keepsDeadJobs false for a link. A mirrored dead-letter topic takes no letters, so a job that waits for its letter is delivered once
     *     more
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
        // As the coordinator stores them: neighbours in the same state are one range.
        ShareState.Key any = new ShareState.Key("", new UUID(0, 0), 0);
        ShareState state = new ShareState(any, 0, 0, Math.min(there.end(), end), ranges, 0, 0);
        return positionOf(new StoredShare(state, new StoredShare.Origin(0, 0)).toState());
    }

    static Position positionOf(ShareState state) {
        return new Position(state.endOffset(), state.ranges());
    }

    /**
     * Whether an import changes a state. An imported state follows in all ways. A state that workers or an operator have changed here only goes
     * forward. An equal position is imported again after a recovery, which shows that the lost records have been copied again.
     *
     * @param wanted empty when the other cluster has no position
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
