package io.gokafka.api.consensus;

import io.gokafka.api.BrokerId;
import io.gokafka.api.storage.Snapshot;

/**
 * Callbacks from a replica to its broker.
 *
 * <p><b>Threading.</b> Calls for one replica are made one at a time, on the group's own thread. They must not block or call back into the
 * group's blocking methods.
 *
 * <p><b>What the listener may assume.</b> Commits never move backward while the replica is open; after it is reopened, they start again
 * from what is known at that point. A role is reported before the first commit made in that role.
 */
public interface ReplicaListener {
    /** The role, the term or the known leader changed. */
    void onRole(Role role);

    /**
     * More entries have been committed. After startup, the first call reports what the replica remembers as committed, if anything.
     *
     * @param commitIndex the index of the last committed entry
     * @param highWatermark the offset after that entry
     */
    void onCommit(long commitIndex, long highWatermark);

    /**
     * The replica was so far behind that it received the leader's snapshot, and its log now starts at a different position. The state
     * machine restarts from the snapshot, whose index may be above the commit index known here so far.
     */
    void onSnapshot(Snapshot snapshot);

    /**
     * Whether a follower may append this many bytes of a leader's records. While it may not, it accepts none, as if it were slow: nothing
     * has failed, and the leader does not count the follower and resends the records later. Not called for the group's own entries, or on a
     * leader.
     *
     * @param bytes the size of what it is about to append
     */
    default boolean hasRoomFor(int bytes) {
        return true;
    }

    /**
     * Whether the broker waits for an entry to reach more replicas than the majority that commits it. If not, a leader may send entries to
     * the other replicas a fraction of a second later. Called on a leader before it sends.
     */
    default boolean waitsForMoreThanMajority() {
        return false;
    }

    /**
     * Whether proposers wait for commits, and not just for the leader's log. If not, a leader may accumulate entries for a few milliseconds
     * before sending them. Called on a leader before it sends.
     */
    default boolean waitsForCommits() {
        return true;
    }

    /**
     * Whether leadership should return to the preferred voter now. Called on a leader. Elections and
     * {@link ReplicaGroup#transferLeadership} do not depend on the result.
     */
    default boolean isFitToLead(BrokerId voter) {
        return true;
    }

    /**
     * Called on a leader just before leadership returns to the preferred voter. The broker starts finishing the work that only this leader
     * can finish. If the result is false, call again within half a second; it becomes true after a few seconds at most. If a plugin never
     * calls this, such work is repeated.
     */
    default boolean isReadyToHandBack() {
        return true;
    }

    /**
     * The offset below which compaction may have removed tombstones and transaction markers, or 0. Called on a leader. A follower whose
     * log ends below it would keep deleted values, so it must fail with {@link ConsensusException.Outdated} instead of appending, unless
     * it began its copy at this value.
     */
    default long purgedBelow() {
        return 0;
    }

    /** The replica has stopped permanently, because continuing might lose data or expose wrong data. */
    void onFailure(Throwable fault);
}
