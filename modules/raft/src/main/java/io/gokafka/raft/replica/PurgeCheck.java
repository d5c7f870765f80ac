package io.gokafka.raft.replica;

import io.gokafka.api.consensus.ConsensusException;

/**
 * Keeps a follower from continuing a log that has missed tombstones. A leader purges a tombstone only once the replicas that it knows have
 * it, so a log that was left out may hold a value whose tombstone will never arrive. Purges from before the log's first record are harmless,
 * because their values were already gone. Confined to the group's thread.
 */
public final class PurgeCheck {
    /** The leader's {@code purgedBelow} when the log got its first records. Not persisted, so 0 for a log that was opened with records. */
    private long purgedAtFirstRecord;

    /** Creates the check for a replica that has just been opened. */
    public PurgeCheck() {}

    /**
     * Checks that a leader's entries may be appended at an offset.
     *
     * @param startOffset where the follower's log starts
     * @param purgedBelow what the leader sent with the entries; see {@link io.gokafka.api.consensus.ReplicaListener#purgedBelow}
     * @throws ConsensusException.Outdated if the log has to be copied again from the start
     */
    public void beforeAppend(long startOffset, long offset, long purgedBelow) {
        if (offset == startOffset) {
            purgedAtFirstRecord = purgedBelow;
        } else if (purgedBelow > Math.max(offset, purgedAtFirstRecord)) {
            throw new ConsensusException.Outdated("its log ends at offset " + offset
                    + ", and compaction has removed tombstones up to offset " + purgedBelow);
        }
    }
}
