package io.gokafka.broker.offline;

import io.gokafka.api.LogId;
import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.api.storage.Finding;
import io.gokafka.api.storage.LogInspection;
import io.gokafka.api.storage.StorageException;
import io.gokafka.api.storage.StorageInspection;
import io.gokafka.api.storage.VerifyListener;
import io.gokafka.api.storage.Vote;
import io.gokafka.common.storage.SnapshotCheck;
import java.util.Collection;
import java.util.Optional;

/**
 * Verifies a stopped broker's logs, using the storage's own checks and the invariants between log and vote that apply to any storage.
 *
 * <p>Not thread-safe.
 */
public final class Verification {
    /** Receives findings and progress. */
    public interface Listener {
        /** Called when verification of a log starts. */
        void log(LogId id);

        /** Reports additional bytes that were checked. */
        void checked(long bytes);

        /** Reports a problem. {@code log} is empty if it is not specific to one log. */
        void found(Optional<LogId> log, Finding finding);
    }

    private final StorageInspection inspection;
    private final Listener listener;
    /** Whether the storage has reported a finding for the current log. */
    private boolean reported;

    /** Creates a verification without starting it. */
    public Verification(StorageInspection inspection, Listener listener) {
        this.inspection = inspection;
        this.listener = listener;
    }

    /** Verifies the parts of the storage that all logs share. */
    public void shared() {
        inspection.verifyShared(listenerFor(Optional.empty()));
    }

    /** Verifies the given logs. */
    public void logs(Collection<LogId> ids) {
        for (LogId id : ids) {
            listener.log(id);
            reported = false;
            inspection.verify(id, listenerFor(Optional.of(id)));
            checkTogether(id);
        }
    }

    /** Checks that the log, vote and snapshot, each intact on its own, are consistent with each other. */
    private void checkTogether(LogId id) {
        try (LogInspection log = inspection.open(id)) {
            staleVote(log).map(Finding::damaged).ifPresent(f -> listener.found(Optional.of(id), f));
            SnapshotCheck.gap(log.bounds(), log.snapshot())
                    .map(Finding::damaged)
                    .ifPresent(f -> listener.found(Optional.of(id), f));
        } catch (CorruptLogException e) {
            // The storage has already reported this.
        } catch (StorageException e) {
            if (!reported) {
                throw e;
            }
            // Caused by a log tail that the next startup must write back first, which has also been reported.
        }
    }

    /**
     * A replica stores a term before it accepts an entry from it (docs/development/consensus.md#rules, rule 3). The exception is a replica
     * with no vote at all, which accepts entries but does not vote. A vote that is older than the log has been rolled back, so the replica
     * could vote twice.
     */
    private static Optional<String> staleVote(LogInspection log) {
        Vote vote = log.vote();
        long lastTerm = log.bounds().lastTerm();
        return vote.equals(Vote.NONE) || vote.term() >= lastTerm
                ? Optional.empty()
                : Optional.of("the stored vote is for term " + vote.term() + ", but the log has entries from term "
                        + lastTerm + ": a later vote was lost, so the broker could vote twice in the same term");
    }

    private VerifyListener listenerFor(Optional<LogId> log) {
        return new VerifyListener() {
            @Override
            public void checked(long bytes) {
                listener.checked(bytes);
            }

            @Override
            public void found(Finding finding) {
                reported = true;
                listener.found(log, finding);
            }
        };
    }
}
