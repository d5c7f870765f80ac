package io.gokafka.raft.builtin;

/**
 * A follower's consistency check: does its log have the leader's term at the leader's previous index (Raft, section 5.3)? Every AppendEntries is
 * checked, also one without entries.
 */
public sealed interface AppendCheck {
    /** The logs are the same up to the previous index. */
    record Matches() implements AppendCheck {}

    /**
     * The logs differ at the previous index, or cannot be compared there.
     *
     * @param tryAt the index to compare next
     */
    record Differs(long tryAt) implements AppendCheck {}

    /** The logs differ at an index that the follower has committed, so the group has moved on without it. */
    record Diverged() implements AppendCheck {}

    /** What the check needs to know of a log. */
    interface LogView {
        /** Index of the first entry, or of the next one when the log is empty. */
        long firstIndex();

        /** Index of the last entry, or {@code firstIndex - 1}. */
        long lastIndex();

        /** Term of an entry from {@code firstIndex - 1} to {@code lastIndex}, else -1. */
        long termAt(long index);

        /** Index of the first entry of the term that the entry at an index has. */
        long firstIndexOfTermAt(long index);
    }

    /**
     * Compares the follower's log with the leader's previous entry.
     *
     * @param log the follower's log
     * @param commit the follower's commit index; no elected leader's log differs up to there (Raft, section 5.4.3)
     * @param prevIndex the index of the leader's previous entry
     * @param prevTerm the leader's term at {@code prevIndex}; -1 when the leader has dropped that entry
     */
    static AppendCheck of(LogView log, long commit, long prevIndex, long prevTerm) {
        if (prevIndex > log.lastIndex()) {
            return new Differs(log.lastIndex());
        }
        if (prevIndex < log.firstIndex() - 1) {
            return new Differs(Math.max(commit, log.firstIndex() - 1));
        }
        if (log.termAt(prevIndex) == prevTerm) {
            return new Matches();
        }
        if (prevIndex <= commit && prevTerm >= 0) {
            return new Diverged();
        }
        // Skips the whole term: one round trip for each conflicting term, not for each entry.
        long beforeTerm = log.firstIndexOfTermAt(prevIndex) - 1;
        return new Differs(Math.max(commit, Math.min(prevIndex - 1, beforeTerm)));
    }

    /** The follower's new commit index: the leader's commit index, but no further than the logs are verified to match. */
    static long commitIndex(long commit, long leaderCommit, long verified) {
        return Math.max(commit, Math.min(leaderCommit, verified));
    }
}
