package io.gokafka.consensus.jgroups;

import io.gokafka.api.BrokerId;
import io.gokafka.raft.replica.CatchUpBudget;
import java.util.ArrayList;
import java.util.List;
import org.jgroups.protocols.raft.LogEntries;
import org.jgroups.protocols.raft.LogEntry;

/**
 * The newest entries of the leader's log, buffered for one follower that is spare or is waiting for a log read. Each entry takes exactly
 * one index, because only compaction creates holes. For the group's thread.
 */
final class HeldEntries {
    private final BrokerId follower;
    private final CatchUpBudget budget;
    private final List<LogEntry> entries = new ArrayList<>(0);

    /** The total size of {@link #entries}, all of which is charged to {@link #budget}. */
    private long bytes;

    /** The index just before the first held entry. Meaningless while nothing is held. */
    private long indexBefore;

    /** The term at {@link #indexBefore}, kept here because retention may drop that entry from the log. */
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

    /** Drops the entries up to an index, or all of them if the rest would not directly follow it. */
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
