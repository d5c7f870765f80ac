package io.gokafka.raft.builtin;

import io.gokafka.api.consensus.ConsensusException;
import io.gokafka.api.storage.Snapshot;

/** Takes snapshots, and drops the log prefix that a snapshot covers. Confined to the group's thread. */
final class Retention {
    private final GroupContext context;

    Retention(GroupContext context) {
        this.context = context;
    }

    /** Syncs the log, and builds a snapshot of the state at a committed index. */
    Snapshot snapshot(long index, byte[] state) {
        LogState logState = context.logState();
        if (index > logState.commit() || index < logState.firstIndex() - 1) {
            throw new ConsensusException.Refused(
                    "index " + index + " is uncommitted or no longer in the log (commit index: " + logState.commit()
                            + ")",
                    null);
        }
        context.syncNow(); // a snapshot must not cover entries that a crash can lose
        long offset = index == logState.commit() ? logState.highWatermark() : logState.nextOffsetOf(index);
        return new Snapshot(index, logState.termAt(index), offset, logState.votersAt(index), state);
    }

    /** Drops the entries before {@code firstIndex}, which must not exceed the commit index or the snapshot's index. */
    long dropPrefix(long firstIndex) {
        long allowed = Math.min(context.snapshots().index(), context.logState().commit());
        if (firstIndex > allowed) {
            throw new ConsensusException.Refused(
                    "the log cannot start at index " + firstIndex + ": the snapshot and commit index allow at most "
                            + allowed,
                    null);
        }
        context.logState().dropPrefix(firstIndex);
        return firstIndex;
    }
}
