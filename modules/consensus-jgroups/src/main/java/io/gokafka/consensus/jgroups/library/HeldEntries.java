package io.gokafka.consensus.jgroups.library;

import io.gokafka.api.BrokerId;
import io.gokafka.raft.replica.CatchUpBudget;
import java.util.ArrayList;
import java.util.List;
import org.jgroups.protocols.raft.LogEntries;
import org.jgroups.protocols.raft.LogEntry;

/**
 * The newest entries of a leader's log, kept in memory for one follower that is spare or waits for a read. Each entry has one index, as
 * only compaction makes holes. For the group's thread.
 */
final class HeldEntries {
    private final BrokerId follower;
    private final CatchUpBudget budget;
    private final List<LogEntry> entries = new ArrayList<>(0);
    private long bytes;
    private long indexBefore;

    /** Remembered because retention may drop the entry before the held ones. */
    private long termBefore;

    HeldEntries(BrokerId follower, CatchUpBudget budget) {
        this.follower = follower;
        this.budget = budget;
    }

    int count() {
        return entries.size();
    }

    long bytes() {
        return bytes;
    }

    long termBefore() {
        return termBefore;
    }

    /** Adds the entries that are about to be appended to the log. No entry may be skipped between two calls. */
    void add(StoreLog log, LogEntries appended) {
        if (entries.isEmpty()) {
            indexBefore = log.lastAppended();
            termBefore = log.termAt(indexBefore);
        }
        appended.forEach(entries::add);
        grow(appended.totalSize());
    }

    /** Keeps only the entries that directly follow an index. After a gap, that is none. */
    void keepAfter(long index) {
        if (index < indexBefore || index >= indexBefore + entries.size()) {
            clear();
        } else if (index > indexBefore) {
            List<LogEntry> dropped = entries.subList(0, (int) (index - indexBefore));
            termBefore = dropped.getLast().term();
            indexBefore = index;
            grow(-dropped.stream().mapToLong(LogEntry::length).sum());
            dropped.clear();
        }
    }

    LogEntries takeAll() {
        LogEntries all = LogEntries.create(entries.toArray(LogEntry[]::new));
        clear();
        return all;
    }

    void clear() {
        if (!entries.isEmpty()) {
            entries.clear();
            grow(-bytes);
        }
    }

    private void grow(long by) {
        bytes += by;
        budget.holdFor(follower, by);
    }
}
