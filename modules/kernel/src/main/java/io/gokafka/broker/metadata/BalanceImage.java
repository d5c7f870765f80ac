package io.gokafka.broker.metadata;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.DescribeBalance.Mode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * What the cluster's metadata says of balance, repair and draining. Immutable.
 *
 * @param pins the numbers of the pinned partitions, by their topic's id; no set is empty
 * @param drained the members that are in maintenance
 * @param lost the members whose replicas are made again elsewhere
 */
public record BalanceImage(Mode mode, Map<UUID, Set<Integer>> pins, Set<BrokerId> drained, Set<BrokerId> lost) {
    /** Of a cluster that an earlier version has made. */
    public static final BalanceImage EMPTY = new BalanceImage(Mode.NOT_STARTED, Map.of(), Set.of(), Set.of());

    /** Two voters survive the loss of no voter, so they are no safer than three voters of which one is lost. */
    private static final int FEWEST_VOTERS = 3;

    /**
     * The metadata's voters without the lost brokers, if three voters remain. A lost voter only raises the majority: four voters with a lost one
     * survive no further failure, but three voters do. A lost broker that can be reached again keeps its vote, or gets it back.
     */
    List<BrokerId> metadataVoters(List<BrokerId> voters, Set<BrokerId> reachable) {
        List<BrokerId> living = voters.stream()
                .filter(voter -> !lost.contains(voter) || reachable.contains(voter))
                .toList();
        return leaderFirst(living.size() >= FEWEST_VOTERS ? living : voters);
    }

    /** Whether balance leaves a partition alone. */
    public boolean isPinned(UUID topic, int partition) {
        return pins.getOrDefault(topic, Set.of()).contains(partition);
    }

    /**
     * Reorders a group's voters, so that the first voter that is not drained is the preferred leader. The metadata keeps the original
     * order, so leadership returns when the drain ends.
     */
    public List<BrokerId> leaderFirst(List<BrokerId> voters) {
        if (voters.isEmpty() || !drained.contains(voters.getFirst())) {
            return voters;
        }
        List<BrokerId> ordered = new ArrayList<>(voters);
        voters.stream().filter(voter -> !drained.contains(voter)).findFirst().ifPresent(leader -> {
            ordered.remove(leader);
            ordered.addFirst(leader);
        });
        return List.copyOf(ordered);
    }
}
