package io.gokafka.broker.partition;

import io.gokafka.api.storage.EntryPosition;
import io.gokafka.api.storage.LogBounds;
import io.gokafka.api.storage.PartitionLog;
import io.gokafka.api.storage.Snapshot;

/**
 * Drops the log's entries before the entry that contains the log start offset. A log never begins after its snapshot, so a newer snapshot may have to
 * be saved first.
 *
 * <p>Threading: safe for use by several threads. Blocks, so the group's thread must not call it.
 */
final class LogTrim {
    private final Replica replica;
    private final StateTracker tracker;
    private final LogPins pins;
    private volatile long allowedByLeader;

    LogTrim(Replica replica, StateTracker tracker, LogPins pins) {
        this.pins = pins;
        this.replica = replica;
        this.tracker = tracker;
    }

    /** Also trims the committed records below an offset whose deletion has not reached this replica. */
    void allow(long offset) {
        allowedByLeader = Math.min(offset, replica.highWatermark().offset());
    }

    /** Trims as far as the snapshot allows, and requests a newer snapshot if more can go. */
    void run() {
        PartitionLog log = replica.log();
        LogBounds bounds = log.bounds();
        long start = Math.max(pins.trimmableBelow(tracker.logStart()), allowedByLeader);
        if (start <= bounds.startOffset()) {
            return;
        }
        long wanted = log.entryAtOffset(start).map(EntryPosition::index).orElse(bounds.lastIndex());
        if (wanted <= bounds.firstIndex()) {
            return;
        }
        // After a crash, an installed snapshot may be ahead of a log that was not reset yet.
        long allowed = Math.min(replica.snapshot().map(Snapshot::index).orElse(0L), replica.commitIndex());
        replica.dropPrefix(Math.min(wanted, allowed));
        if (wanted > allowed) {
            tracker.saveSoon();
        }
    }
}
