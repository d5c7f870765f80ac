package io.gokafka.common.storage;

import io.gokafka.api.storage.LogBounds;
import io.gokafka.api.storage.Snapshot;
import java.util.Optional;

/** Checks that a snapshot covers what was dropped from its log. A pure function. */
public final class SnapshotCheck {
    private SnapshotCheck() {}

    /**
     * Describes the problem, or returns empty if there is none. Nothing is dropped from a log until a snapshot that covers it is durable.
     * So if a log's prefix is gone and there is no snapshot, or the snapshot ends before the log begins, a file has been lost. Treating
     * that as "no snapshot" would mean continuing with an empty state.
     */
    public static Optional<String> gap(LogBounds log, Optional<Snapshot> snapshot) {
        long dropped = log.firstIndex() - 1;
        if (snapshot.map(Snapshot::index).orElse(0L) >= dropped) {
            return Optional.empty();
        }
        String found =
                snapshot.map(s -> "the snapshot ends at entry " + s.index()).orElse("there is no snapshot");
        return Optional.of("the log starts at entry " + log.firstIndex() + ", but " + found
                + ": the state from the entries in between is lost");
    }
}
