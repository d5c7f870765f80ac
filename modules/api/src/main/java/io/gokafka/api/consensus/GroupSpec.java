package io.gokafka.api.consensus;

import io.gokafka.api.BrokerId;
import io.gokafka.api.LogId;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * What the broker knows about a group when it opens its replica.
 *
 * @param id the group; the same on all its replicas
 * @param initialVoters the replicas that the group was created with, permanently the same on all replicas; later changes are in the group's
 *     log. The first is the preferred leader. A broker that is neither among them nor in the log is a learner: it receives the log but does
 *     not vote
 * @param mayBeNew whether the group may never have had an entry. Query it each time it matters, because the broker may not know yet or may
 *     learn more later. While it is false, a replica that finds its store empty must be treated as having lost its data: however few
 *     initial voters there were, it must not help bootstrap the group again, and must wait for a leader that has the log. Does not block;
 *     any thread may call it
 * @param lastTerm the latest term for which the cluster knows a leader, or 0. Query it each time it matters. A value far above the terms in
 *     a replica's log means that an operator made another replica lead alone ({@link ReplicaGroup#leadAlone}). What that replica has
 *     acknowledged since must not be lost through an election among replicas that are unaware of it. Does not block; any thread may call it
 * @param promptCommits whether followers are to learn of commits immediately, because they act on them. Otherwise a leader may make them
 *     wait for the next entries, or briefly (less than half a second), to save a message per commit. This affects neither what is committed
 *     nor what its proposer is told
 */
public record GroupSpec(
        LogId id,
        List<BrokerId> initialVoters,
        BooleanSupplier mayBeNew,
        LongSupplier lastTerm,
        boolean promptCommits) {

    public GroupSpec {
        initialVoters = List.copyOf(initialVoters);
        if (initialVoters.isEmpty() || initialVoters.stream().distinct().count() < initialVoters.size()) {
            throw new IllegalArgumentException("group " + id + " must have distinct voters, not " + initialVoters);
        }
    }
}
