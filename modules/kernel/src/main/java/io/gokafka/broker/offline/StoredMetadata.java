package io.gokafka.broker.offline;

import io.gokafka.api.BrokerId;
import io.gokafka.api.LogId;
import io.gokafka.api.record.InvalidBatchException;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.RecordBatches;
import io.gokafka.api.record.VotersEntry;
import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.api.storage.LogBounds;
import io.gokafka.api.storage.LogInspection;
import io.gokafka.api.storage.LogSlice;
import io.gokafka.api.storage.Snapshot;
import io.gokafka.api.storage.StorageInspection;
import io.gokafka.api.storage.TermStart;
import io.gokafka.broker.metadata.ClusterState;
import io.gokafka.broker.offline.Survivor.LogEnd;
import io.gokafka.common.storage.SnapshotCheck;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A stopped broker's metadata: its snapshot plus all later log entries. This includes entries that the broker did not know to be committed,
 * because the lost majority may have acknowledged them.
 *
 * <p>Not thread-safe.
 */
final class StoredMetadata {
    private static final int READ_BYTES = 1 << 20;

    private final ClusterState state = new ClusterState();
    private List<BrokerId> voters = List.of();
    private Optional<LogEnd> end = Optional.empty();
    private Optional<Instant> lastChange = Optional.empty();
    private Optional<String> damage = Optional.empty();

    private StoredMetadata() {}

    /** Reads the metadata. A corrupt or missing log yields empty metadata. */
    static StoredMetadata read(StorageInspection storage) {
        StoredMetadata metadata = new StoredMetadata();
        if (!storage.list().contains(LogId.CLUSTER)) {
            return metadata;
        }
        try (LogInspection log = storage.open(LogId.CLUSTER)) {
            metadata.replay(log);
            return metadata;
        } catch (CorruptLogException | InvalidBatchException e) {
            StoredMetadata none = new StoredMetadata();
            none.damage = Optional.of(String.valueOf(e.getMessage()));
            return none;
        }
    }

    private void replay(LogInspection log) {
        LogBounds bounds = log.bounds();
        Optional<Snapshot> snapshot = log.snapshot();
        boolean isBlank = log.vote().mayHaveForgotten();
        SnapshotCheck.gap(bounds, snapshot).ifPresent(gap -> {
            throw new CorruptLogException(gap);
        });
        snapshot.ifPresent(found -> {
            state.restore(found.state());
            voters = found.voters();
            end = Optional.of(new LogEnd(found.term(), found.index(), found.offset(), isBlank));
        });
        if (bounds.lastIndex() > 0 && snapshot.map(found -> isInLog(found, log)).orElse(true)) {
            replayEntries(log, snapshot.map(Snapshot::index).orElse(0L));
            end = Optional.of(new LogEnd(bounds.lastTerm(), bounds.lastIndex(), bounds.endOffset(), isBlank));
        }
    }

    /** A snapshot from the leader may be ahead of the log, or sit next to a log that was not replaced because of a crash. */
    private static boolean isInLog(Snapshot snapshot, LogInspection log) {
        LogBounds bounds = log.bounds();
        if (snapshot.index() > bounds.lastIndex()) {
            return false;
        }
        long term = log.terms().stream()
                .filter(start -> start.index() <= snapshot.index())
                .mapToLong(TermStart::term)
                .max()
                .orElse(snapshot.term());
        return snapshot.index() < bounds.firstIndex() || term == snapshot.term();
    }

    /** Also reads the entries that the snapshot covers, to find the time of the last change. */
    private void replayEntries(LogInspection log, long inSnapshot) {
        long next = log.bounds().firstIndex();
        while (next <= log.bounds().lastIndex()) {
            long first = next;
            try (LogSlice slice = log.readEntries(next, READ_BYTES)) {
                for (RecordBatch batch : RecordBatches.in(slice.toBuffer())) {
                    batch.verify();
                    lastChange = Optional.of(Instant.ofEpochMilli(batch.maxTimestamp()));
                    if (next > inSnapshot) {
                        replayEntry(batch);
                    }
                    next += batch.entries();
                }
            }
            if (next == first) {
                throw new CorruptLogException("cannot read entry " + next + " of the metadata log");
            }
        }
    }

    private void replayEntry(RecordBatch batch) {
        if (batch.isControl()) {
            voters = VotersEntry.of(batch).orElse(voters);
        } else {
            batch.records().forEach(state::replay);
        }
    }

    ClusterState state() {
        return state;
    }

    List<BrokerId> voters() {
        return voters;
    }

    /** Empty when the broker has no metadata. */
    Optional<LogEnd> end() {
        return end;
    }

    /** The time of the last change, according to the clock of the leader that wrote the last entry. */
    Optional<Instant> lastChange() {
        return lastChange;
    }

    /** Why the log cannot be read. */
    Optional<String> damage() {
        return damage;
    }
}
