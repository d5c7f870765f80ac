package io.gokafka.broker.feature.share;

import io.gokafka.api.consensus.ReplicaGroup;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.ShareState;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.broker.partition.LocalPartition;
import io.gokafka.broker.partition.Recoveries;
import io.gokafka.broker.request.Kernel;
import io.gokafka.broker.text.Printable;
import io.gokafka.common.request.DescribeLeaders;
import io.gokafka.common.request.ListShareStates;
import io.gokafka.common.request.ResetShareStates;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Rewinds a share group after a recovery has lost records that it had received. New records reuse the offsets of lost ones, so the group
 * would skip them. Runs on the partition's leader, before it opens the group's state.
 */
final class RecoveredShares {
    private static final System.Logger LOG = System.getLogger(RecoveredShares.class.getName());

    private RecoveredShares() {}

    /** Blocks, but sends no request for a partition that was never recovered. */
    static void rewind(ShareState.Key key, LocalPartition hosted, CoordinatorClient calls) throws InterruptedException {
        List<DescribeLeaders.Recovery> recoveries = recoveries(hosted);
        if (recoveries.isEmpty()) {
            return;
        }
        Optional<Long> start = calls.askState(key.group(), new ListShareStates(key.group())).states().stream()
                .filter(state -> state.key().equals(key))
                .findFirst()
                .flatMap(state -> newStart(state, recoveries));
        if (start.isPresent()) {
            List<ResetShareStates.Start> starts =
                    List.of(new ResetShareStates.Start(key.topicId(), key.partition(), start.get()));
            var _ = calls.askState(key.group(), new ResetShareStates(key.group(), starts, List.of(), false));
            LOG.log(
                    Level.WARNING,
                    "Rewinding share group ''{0}'' to offset {1} of {2} because records were lost in a recovery",
                    Printable.text(key.group()),
                    start.get().toString(),
                    hosted.name());
        }
    }

    /**
     * The states as their partitions' leaders would open them, for an export, since another cluster's log does not show the recovery.
     * Queries only the leaders of recovered partitions, and throws {@code UNAVAILABLE} if one does not respond.
     */
    static List<ShareState> rewound(List<ShareState> states, Kernel kernel) throws InterruptedException {
        ClusterImage image = kernel.metadata().image();
        Predicate<ShareState> isFromBefore =
                state -> Optional.ofNullable(image.leaders().get(keyOf(state)))
                        .filter(leader -> precedesRecovery(state, leader.term()))
                        .isPresent();
        Set<PartitionKey> recovered =
                states.stream().filter(isFromBefore).map(RecoveredShares::keyOf).collect(Collectors.toSet());
        Map<PartitionKey, DescribeLeaders.Leader> leaders =
                recovered.isEmpty() ? Map.of() : kernel.partitionLeaders().ask(recovered, kernel.self(), false);
        if (!leaders.keySet().containsAll(recovered)) {
            throw new RequestException(
                    ErrorCode.UNAVAILABLE, "the leader of a recovered partition is not responding yet");
        }
        return states.stream()
                .map(state -> isFromBefore.test(state)
                        ? rewound(
                                state,
                                Objects.requireNonNull(leaders.get(keyOf(state)))
                                        .recoveries())
                        : state)
                .toList();
    }

    /** Rewinds a state from before a recovery. Without the entry that shows the recovery, all records in the log are new. Pure. */
    static ShareState rewound(ShareState state, List<DescribeLeaders.Recovery> recoveries) {
        boolean isShown = recoveries.stream().anyMatch(recovery -> precedesRecovery(state, recovery.term()));
        return (isShown ? newStart(state, recoveries) : Optional.of(0L))
                .map(start -> new ShareState(state.key(), 0, 0, start, List.of(), 0, 0))
                .orElse(state);
    }

    /** Whether a recovery lies between a state and a later term. A state without a term may be newer than the recovery. */
    private static boolean precedesRecovery(ShareState state, long laterTerm) {
        return state.term() != 0 && ReplicaGroup.wasLedAloneBetween(QueueImport.partitionTermOf(state), laterTerm);
    }

    private static PartitionKey keyOf(ShareState state) {
        return new PartitionKey(state.key().topicId(), state.key().partition());
    }

    /** Retention may have deleted the entry that shows a recovery. For a state from a much earlier term, all records are then new. */
    private static List<DescribeLeaders.Recovery> recoveries(LocalPartition hosted) {
        List<DescribeLeaders.Recovery> recoveries = new ArrayList<>(Recoveries.of(hosted));
        long lastDeleted = Recoveries.termAtStart(hosted);
        if (ReplicaGroup.wasLedAloneBetween(0, lastDeleted)) {
            recoveries.addFirst(
                    new DescribeLeaders.Recovery(lastDeleted, hosted.reader().logStartOffset(), 0));
        }
        return recoveries;
    }

    /** The first new record, or an earlier unfinished one. Pure. */
    static Optional<Long> newStart(ShareState state, List<DescribeLeaders.Recovery> recoveries) {
        return recoveries.stream()
                .filter(recovery -> precedesRecovery(state, recovery.term()) && state.endOffset() > recovery.offset())
                .findFirst()
                .map(recovery -> state.ranges().stream()
                        .filter(range -> range.stage() == ShareState.Stage.AVAILABLE)
                        .mapToLong(ShareState.Range::firstOffset)
                        .reduce(recovery.offset(), Math::min));
    }
}
