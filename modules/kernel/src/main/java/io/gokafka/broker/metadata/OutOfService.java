package io.gokafka.broker.metadata;

import io.gokafka.api.BrokerId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The brokers that are drained or lost. Immutable.
 *
 * @param drained the members that are in maintenance
 * @param lost the members whose replicas are made again elsewhere
 */
public record OutOfService(Set<BrokerId> drained, Set<BrokerId> lost) {
    static final OutOfService NONE = new OutOfService(Set.of(), Set.of());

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

    /**
     * Reorders a group's voters, so that the first voter that is not drained is the preferred leader. The metadata keeps the original
     * order, so leadership returns when the drain ends.
     */
    public List<BrokerId> leaderFirst(List<BrokerId> voters) {
        return voters.isEmpty() ? voters : leaderFirst(voters, voters.getFirst());
    }

    /** The same, but a given voter goes first in place of a drained one, unless it is drained too. */
    public List<BrokerId> leaderFirst(List<BrokerId> voters, BrokerId standIn) {
        if (voters.isEmpty() || !drained.contains(voters.getFirst())) {
            return voters;
        }
        List<BrokerId> ordered = new ArrayList<>(voters);
        voters.stream()
                .filter(voter -> !drained.contains(voter))
                .min(Comparator.comparing(voter -> !voter.equals(standIn)))
                .ifPresent(leader -> {
                    ordered.remove(leader);
                    ordered.addFirst(leader);
                });
        return List.copyOf(ordered);
    }

    /** Whether a change only reorders the voters of a drained leader. That leader hands over first, because its disk may be sick. */
    public boolean leavesToSuccessor(BrokerId leader, List<BrokerId> present, List<BrokerId> wanted) {
        return drained.contains(leader)
                && !drained.containsAll(present)
                && Set.copyOf(present).equals(Set.copyOf(wanted));
    }

    OutOfService withDrained(BrokerId broker, boolean isDrained) {
        return new OutOfService(with(drained, broker, isDrained), lost);
    }

    OutOfService withLost(BrokerId broker, boolean isLost) {
        return new OutOfService(drained, with(lost, broker, isLost));
    }

    private static Set<BrokerId> with(Set<BrokerId> brokers, BrokerId broker, boolean isIn) {
        Set<BrokerId> changed = new HashSet<>(brokers);
        if (isIn) {
            changed.add(broker);
        } else {
            changed.remove(broker);
        }
        return Set.copyOf(changed);
    }

    /** The records that lead to this state. */
    List<ClusterRecord> records() {
        return Stream.<ClusterRecord>concat(
                        drained.stream().sorted().map(broker -> new ClusterRecord.DrainSet(broker, true)),
                        lost.stream().sorted().map(broker -> new ClusterRecord.LossSet(broker, true)))
                .toList();
    }
}
