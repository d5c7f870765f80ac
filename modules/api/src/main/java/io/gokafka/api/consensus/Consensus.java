package io.gokafka.api.consensus;

import io.gokafka.api.BrokerId;
import io.gokafka.api.HostPort;
import io.gokafka.api.LogId;
import io.gokafka.api.storage.ReplicaStore;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * One broker's part in the agreement of its cluster: the connections to the other brokers, and the groups on top of them.
 *
 * <p><b>Lifecycle.</b> From {@link ConsensusProvider#start} to {@link #close}, which closes the groups that are still open.
 *
 * <p><b>Threading.</b> Safe for use by several threads.
 *
 * <p><b>What the caller may assume.</b> All traffic stays between this broker and the peers it was told of. Groups do not
 * delay each other, except that they share the network and the processors.
 */
public interface Consensus extends AutoCloseable {
    /** Replaces the list of peers: all brokers of the cluster and their replication addresses, this broker included. */
    void updatePeers(Map<BrokerId, HostPort> peers);

    /**
     * Replaces the set of fenced data directories. A broker that runs on one of them ({@link ConsensusContext#directory}) is not
     * reachable from now on, and its messages are dropped. Does not block for long. By default nobody is fenced: a plugin that keeps this
     * default relies on operators never to start a replaced disk again.
     */
    default void fence(Set<UUID> directories) {}

    /**
     * Cuts this broker off from the other brokers, or ends that. The others then elect leaders as if this broker were down. The broker calls
     * this while its disk is stalled, so the call must wait neither for a store nor for a group's thread.
     *
     * @return whether this consensus can do that; by default it cannot
     */
    default boolean isolate(boolean isIsolated) {
        return false;
    }

    /** The brokers with which this broker can exchange messages now, this one included. Other brokers may reach more or fewer. */
    Set<BrokerId> reachable();

    /**
     * Adds a listener, which is called with {@link #reachable} whenever that set or the {@link #health} changes. The listener runs on a thread
     * of the plugin's, and must not block.
     */
    void onReachableChange(Consumer<Set<BrokerId>> listener);

    /** The broken links and the suspect brokers. Is cheap, and never waits. By default no fault is known, so no leader leaves a sick broker. */
    default ClusterHealth health() {
        return ClusterHealth.WELL;
    }

    /**
     * Takes how long the oldest unanswered write or sync of this broker has waited; zero when none waits. One thread calls this method several
     * times a second, also while the disk is stalled, so the call must not wait.
     */
    default void reportDiskWait(Duration wait) {}

    /**
     * Takes whether this broker rebuilds its storage's index. Meanwhile the {@link #health} of all brokers names this broker as a suspect. One thread
     * calls this method at each change. The call must not wait.
     */
    default void reportIndexRebuild(boolean isRebuilding) {}

    /**
     * Starts this broker's replica of a group. The vote and log in the store are what it remembers of the group.
     *
     * @param spec the group
     * @param store its open store; from now on the group alone changes its log, vote and snapshot, until it is closed
     * @param listener is told what happens to the replica
     * @throws ConsensusException when the group is open already or the plugin is closed
     */
    ReplicaGroup open(GroupSpec spec, ReplicaStore store, ReplicaListener listener);

    /**
     * Limits how fast logs are copied to new replicas, from now on, also for copies in progress. There is no limit before the first call. The
     * caller gives all brokers the same limits, and sets none while a broker of the cluster is of a version without this method. Does not
     * block.
     *
     * <p>A new replica is a learner, or a voter that began with an empty store and does not count yet. A copy may exceed a limit by one
     * message. A copy may also exceed a limit as far as it must to gain on the group's new entries, so that every copy ends. Never limited are:
     *
     * <ul>
     *   <li>a voter that counts, however far behind it is;
     *   <li>a replica without which the group cannot commit;
     *   <li>the group {@link LogId#CLUSTER}.
     * </ul>
     *
     * @return whether this consensus obeys limits; by default it does not
     */
    default boolean throttle(Throttles throttles) {
        return false;
    }

    /** Tells the other brokers that this broker is about to stop, so that no leadership returns here. The replicas go on working. Does not block. */
    default void announceStop() {}

    /**
     * The other brokers that have {@linkplain #announceStop announced a stop}, until they run again. They are not chosen as leaders, and their
     * absence is not logged as a fault. Is cheap, and never waits. Empty by default.
     */
    default Set<BrokerId> stopping() {
        return Set.of();
    }

    /**
     * How long a preferred leader must be absent before the broker spreads its partitions evenly over the survivors; five seconds by default.
     * Empty when the operator has turned automatic leader rebalancing off. Asked once, at the start.
     */
    default Optional<Duration> rebalanceDelay() {
        return Optional.of(Duration.ofSeconds(5));
    }

    /** Leaves the cluster in an orderly way and releases the address. */
    @Override
    void close();
}
