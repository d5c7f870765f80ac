package io.gokafka.raft.replica;

import io.gokafka.api.BrokerId;
import io.gokafka.api.consensus.GroupSpec;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.storage.PartitionLog;
import io.gokafka.api.storage.Snapshot;
import io.gokafka.api.storage.SnapshotStore;
import io.gokafka.api.storage.TermStart;
import io.gokafka.common.storage.EntryRun;
import io.gokafka.common.storage.EntryVerifier;
import io.gokafka.raft.message.VotersValue;
import java.util.List;
import java.util.Optional;

/**
 * Finds the voters of a log. Each term's first entry lists the voters, and changing them starts a new term, so one read is enough however
 * long the log is. A snapshot from the same term lists them too and is checked first, because that entry may be very old or already
 * dropped.
 */
public record LogVoters(GroupSpec spec, PartitionLog log, SnapshotStore snapshots) {
    /** The voters at the end of the log. */
    public List<BrokerId> latest() {
        return latest(snapshots.load());
    }

    public List<BrokerId> latest(Optional<Snapshot> snapshot) {
        List<TermStart> terms = log.terms();
        long lastTerm = log.bounds().lastTerm();
        boolean logIsNewer = snapshot.isEmpty() || snapshot.get().term() <= lastTerm;
        return logIsNewer && !terms.isEmpty() ? ofTerm(terms.getLast().term(), snapshot) : ofSnapshot(snapshot);
    }

    /** The voters of a term that has an entry in the log. */
    public List<BrokerId> ofTerm(long term) {
        return ofTerm(term, snapshots.load());
    }

    private List<BrokerId> ofTerm(long term, Optional<Snapshot> snapshot) {
        if (snapshot.isPresent()
                && snapshot.get().term() == term
                && !snapshot.get().voters().isEmpty()) {
            return snapshot.get().voters();
        }
        long firstIndex = log.bounds().firstIndex();
        return log.terms().stream()
                .filter(t -> t.term() == term && t.index() >= firstIndex)
                .findFirst()
                .flatMap(t -> inEntry(t.index()))
                .orElseGet(() -> ofSnapshot(snapshot));
    }

    private List<BrokerId> ofSnapshot(Optional<Snapshot> snapshot) {
        return snapshot.map(Snapshot::voters).filter(v -> !v.isEmpty()).orElse(spec.initialVoters());
    }

    private Optional<List<BrokerId>> inEntry(long index) {
        EntryRun entry = EntryVerifier.read(log, index, index, 1);
        return entry.isEmpty() ? Optional.empty() : VotersValue.of(RecordBatch.at(entry.bytes()));
    }
}
