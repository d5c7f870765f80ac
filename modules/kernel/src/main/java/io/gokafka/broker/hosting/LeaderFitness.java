package io.gokafka.broker.hosting;

import io.gokafka.api.BrokerId;
import io.gokafka.api.consensus.ClusterHealth;
import io.gokafka.api.consensus.ClusterHealth.Suspicion;
import io.gokafka.api.consensus.GroupStatus;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Which brokers should not lead, and who takes over from them. Leadership moves only to a fitter broker, so it never goes round in circles. Pure.
 *
 * @param suspects without any broker when the setting {@code avoid-suspect-brokers} is off
 * @param cutOff brokers that lead only when no other broker can, not even a drained one
 */
record LeaderFitness(Set<BrokerId> drained, Map<BrokerId, Suspicion> suspects, Set<BrokerId> cutOff) {
    /** A follower that is further behind would hold up the writes while it catches up. */
    private static final int MOST_ENTRIES_BEHIND = 256;

    private enum Rank {
        WELL,
        SUSPECT,
        DRAINED,
        CUT_OFF
    }

    static LeaderFitness ofPartitions(Set<BrokerId> drained, ClusterHealth health) {
        return new LeaderFitness(drained, health.suspects(), Set.of());
    }

    /** Every broker must reach the metadata's leader, so neither end of a broken link is fit. */
    static LeaderFitness ofMetadata(Set<BrokerId> drained, ClusterHealth health) {
        Set<BrokerId> ends = new HashSet<>();
        health.brokenLinks().forEach(link -> ends.addAll(link.ends()));
        return new LeaderFitness(drained, health.suspects(), ends);
    }

    Set<BrokerId> unfit() {
        Set<BrokerId> unfit = new HashSet<>(drained);
        unfit.addAll(suspects.keySet());
        unfit.addAll(cutOff);
        return unfit;
    }

    /**
     * The fittest voter that keeps up, if that voter is fitter than the leader. The order of preference breaks a tie.
     *
     * @param isAble whether a voter is reachable and has disk space
     */
    Optional<BrokerId> successor(GroupStatus status, BrokerId leader, Predicate<BrokerId> isAble) {
        List<BrokerId> able = status.voters().stream()
                .filter(voter -> isAble.test(voter) && keepsUp(status, voter))
                .toList();
        boolean needsSlowDisk = able.stream().filter(voter -> !isSlow(voter)).count()
                <= status.voters().size() / 2;
        if (isSlow(leader) && needsSlowDisk && rank(leader) == Rank.SUSPECT) {
            return Optional.empty(); // each commit would still wait for a slow disk
        }
        return able.stream()
                .filter(voter -> rank(voter).compareTo(rank(leader)) < 0)
                .min(Comparator.comparing(this::rank));
    }

    static boolean keepsUp(GroupStatus status, BrokerId follower) {
        long match = status.matchIndex().getOrDefault(follower, 0L);
        return match > 0 && status.commitIndex() - match <= MOST_ENTRIES_BEHIND;
    }

    private boolean isSlow(BrokerId broker) {
        return suspects.get(broker) == Suspicion.SLOW_DISK;
    }

    private Rank rank(BrokerId broker) {
        if (cutOff.contains(broker)) {
            return Rank.CUT_OFF;
        }
        if (drained.contains(broker)) {
            return Rank.DRAINED;
        }
        return suspects.containsKey(broker) ? Rank.SUSPECT : Rank.WELL;
    }
}
