package io.gokafka.storage.file;

import io.gokafka.api.storage.StorageException;
import io.gokafka.api.storage.Vote;
import io.gokafka.api.storage.VoteStore;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The votes of an open log. When a broker dies, thousands of groups vote at once. So a vote may share a sync of the {@link Journal}. It is then
 * written to its file without a sync. The file is synced before the journal's place is needed again, and when the log is closed.
 *
 * <p>Only a vote that is written in place, and whose term is higher than the one before, can take that way. After a crash the higher term of
 * file and journal counts.
 *
 * <p>Safe for use by several threads.
 */
final class JournaledVoteStore implements VoteStore {
    /** The way to the journal. */
    interface Sharing {
        /**
         * Makes a vote durable.
         *
         * @param inFile does it in the vote's file, when the journal does not take it
         * @return whether it is durable in the journal, and not in the file
         */
        boolean store(Vote vote, Runnable inFile);
    }

    private final FileVoteStore file;
    private final Sharing journal;
    private final Consumer<StorageException> onFailedSync;
    /** What the file has; none while that is not known. */
    private Vote known = Vote.NONE;
    /** The last vote, while it may be durable in the journal alone. */
    private @Nullable Vote unsettled;

    private boolean isClosed;

    /** @param onFailedSync receives the failure of a background sync of the vote file; no caller waits for that sync */
    JournaledVoteStore(FileVoteStore file, Sharing journal, Consumer<StorageException> onFailedSync) {
        this.onFailedSync = onFailedSync;
        this.file = file;
        this.journal = journal;
    }

    @Override
    public synchronized Vote load() {
        known = file.load();
        return known;
    }

    @Override
    public synchronized void store(Vote vote) {
        boolean mayShare = !isClosed && mayShare(known, vote);
        known = Vote.NONE;
        if (!mayShare) {
            storeInFile(vote);
        } else if (journal.store(vote, () -> storeInFile(vote))) {
            unsettled = vote;
            file.storeUnsynced(vote);
        }
        known = vote;
    }

    private static boolean mayShare(Vote before, Vote next) {
        return !before.equals(Vote.NONE) && next.term() > before.term() && FileVoteStore.haveSameLength(before, next);
    }

    private void storeInFile(Vote vote) {
        file.store(vote);
        unsettled = null;
    }

    /**
     * Makes durable in the file what is in the journal. It is written again, for the reason that {@link TailRewrite} gives.
     *
     * @return false when that cannot be. Nothing is written once the log is closed: it may have been opened again, and have later votes
     */
    synchronized boolean settle() {
        Vote vote = unsettled;
        if (vote != null && !isClosed) {
            try {
                storeInFile(vote);
            } catch (StorageException keptByTheJournal) {
                onFailedSync.accept(keptByTheJournal);
                return false;
            }
        }
        return unsettled == null;
    }

    /** Settles. When that fails, the next opening of the log gets the vote from the journal. */
    synchronized void close() {
        var _ = settle();
        isClosed = true;
    }
}
