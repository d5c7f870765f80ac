package io.gokafka.storage.file;

import io.gokafka.api.storage.BegunSync;
import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.api.storage.LogBounds;
import io.gokafka.api.storage.StorageException;
import io.gokafka.api.storage.Vote;
import io.gokafka.api.storage.VoteStore;
import io.gokafka.api.storage.support.RollRule;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * What every change of a log needs: the state, the lock against a sync, the manifest, new segments.
 *
 * <p>For the one thread that changes the log and the one that rewrites it; {@link #sync} for any. Locks are taken in the order
 * syncing, changing.
 */
final class LogChanges {
    private static final System.Logger LOG = System.getLogger(LogChanges.class.getName());

    /** A change that writes files. */
    interface Change<T> {
        T run() throws IOException;
    }

    /** Up to where a segment is durable. */
    private record Synced(Segment segment, long position) {
        static Synced upToNow(LogView view) {
            return new Synced(view.active(), view.activeSize());
        }

        /** Where the sync of a view's last segment begins: one that is new was not synced at all. */
        long in(LogView view) {
            return view.active().serial() == segment.serial() ? position : 0;
        }
    }

    private final LogContext context;
    private final LogState state;
    private final SyncedMark syncedMark;
    private final JournaledVoteStore votes;
    /** Fair, as a busy log would never let others have it: it is held all the time but for moments. */
    private final ReentrantLock syncing = new ReentrantLock(true);
    /** How much of which segment is durable, there or in the journal. For who holds the lock of syncs, as what follows. */
    private Synced synced;
    /** Whether some of it may be in the journal alone; written with that lock. */
    private volatile boolean journaled;
    /** The piece of the sync that was begun and has not ended. */
    private Journal.@Nullable Entry begun;

    /** Held by every change: the thread that appends and the one that rewrites both make a view from the present one. */
    private final ReentrantLock changing = new ReentrantLock();
    /** Whether the manifest says that the log was cleanly closed. */
    private boolean marked;

    private long nextSerial;

    LogChanges(LogContext context, LogState state, FileVoteStore voteFile) {
        this.votes = new JournaledVoteStore(voteFile, this::storeVote, this::voteNotSettled);
        this.context = context;
        this.state = state;
        this.syncedMark = new SyncedMark(context.directory(), context.shared().files());
        this.marked = state.openedClean();
        this.nextSerial = 1 + youngest(state.view());
        this.synced = Synced.upToNow(state.view());
    }

    /** A rewritten segment is younger than those behind it. */
    private static long youngest(LogView view) {
        long youngest = 0;
        for (Segment segment : view.segments()) {
            youngest = Math.max(youngest, segment.serial());
        }
        return youngest;
    }

    VoteStore votes() {
        return votes;
    }

    private void voteNotSettled(StorageException failure) {
        boolean isNews = !state.hasFailed();
        StorageException failed =
                state.fail(failure.getCause() instanceof IOException cause ? cause : new IOException(failure));
        if (isNews) {
            logUnsettled(failed);
        }
    }

    /** No caller waits for a background sync, so this method logs the failure. The next change of the log throws. */
    private static void logUnsettled(StorageException failure) {
        LOG.log(
                System.Logger.Level.ERROR,
                "a sync has failed, and the log takes no more changes; the journal keeps what was acknowledged: {0}",
                failure.getMessage());
    }

    private boolean storeVote(Vote vote, Runnable inFile) {
        state.checkNotFailed();
        try {
            JournaledVote journaled = new JournaledVote(state.view().active().serial(), vote);
            return context.shared().journal().store(context.id(), this, journaled, inFile);
        } catch (IOException e) {
            throw new StorageException("cannot store the vote of log " + context.id(), e);
        }
    }

    /** Runs a change; when it fails, the log has failed. */
    <T> T change(Change<T> change) {
        changing.lock();
        try {
            return orFail(change);
        } finally {
            changing.unlock();
        }
    }

    private <T> T orFail(Change<T> change) {
        state.checkChangeable();
        try {
            return change.run();
        } catch (IOException e) {
            throw state.fail(e);
        } catch (CorruptLogException e) {
            if (e.getCause() instanceof IOException unreadable) {
                state.fail(unreadable); // in the middle of a change
            }
            throw e;
        }
    }

    /** Runs a change that no sync may run beside: it could take removed entries for durable ones. */
    void exclusively(Change<LogBounds> change) {
        syncing.lock();
        try {
            dropBegun();
            change(change);
        } finally {
            syncing.unlock();
        }
    }

    /** Makes durable what was appended before; the syncs of several threads become one where they meet. */
    long sync() {
        state.checkChangeable();
        long wanted = state.view().bounds().lastIndex();
        syncing.lock();
        try {
            dropBegun();
            long durable = state.view().bounds().durableIndex();
            return durable >= wanted ? durable : orFail(this::syncTail);
        } finally {
            syncing.unlock();
        }
    }

    /** See {@link io.gokafka.api.storage.PartitionLog#beginSharedSync}. */
    Optional<BegunSync> beginSharedSync() {
        if (!syncing.tryLock()) {
            return Optional.empty();
        }
        try {
            return begun == null ? orFail(this::addTailToJournal) : Optional.empty();
        } finally {
            syncing.unlock();
        }
    }

    private Optional<BegunSync> addTailToJournal() throws IOException {
        LogView view = state.view();
        if (view.bounds().durableIndex() >= view.bounds().lastIndex()) {
            return Optional.empty();
        }
        journaled = true;
        Optional<Journal.Entry> added =
                context.shared().journal().add(context.id(), this, view.active(), synced.in(view), view.activeSize());
        begun = added.orElse(null);
        return added.map(entry -> () -> endSharedSync(entry, view));
    }

    /** Waits only for the journal, because the caller has other logs to acknowledge. */
    private OptionalLong endSharedSync(Journal.Entry entry, LogView view) {
        if (!entry.await() || !syncing.tryLock()) {
            return OptionalLong.empty();
        }
        try {
            state.checkChangeable();
            if (!entry.equals(begun)) {
                return OptionalLong.empty();
            }
            begun = null;
            long wanted = view.bounds().lastIndex();
            if (state.view().bounds().durableIndex() < wanted) {
                synced = Synced.upToNow(view);
            }
            return OptionalLong.of(state.raiseDurable(wanted));
        } finally {
            syncing.unlock();
        }
    }

    /** Ends a begun sync without a result. The sync's piece must not reach the journal after a removal or a close. */
    private void dropBegun() {
        if (begun != null) {
            var _ = begun.await();
            begun = null;
        }
    }

    /** Little is made durable in the journal, with what others have; much, or what that does not take, in the segment. */
    private long syncTail() throws IOException {
        LogView view = state.view();
        Segment active = view.active();
        Journal journal = context.shared().journal();
        journaled = true; // before it is so: whoever sees that it is not may rely on the segment
        if (journal.sync(context.id(), this, active, synced.in(view), view.activeSize(), this::syncActive)) {
            state.checkChangeable();
            synced = Synced.upToNow(view);
        }
        return state.raiseDurable(view.bounds().lastIndex());
    }

    /**
     * Makes durable in the log's own files what is in the journal, which needs the place.
     *
     * @return false when that cannot be, because the log has failed
     */
    boolean settle() {
        boolean voteIsSettled = votes.settle();
        return settleSegment() && voteIsSettled;
    }

    private boolean settleSegment() {
        if (!journaled) { // not asked under the lock, which a busy log holds nearly all the time
            return true;
        }
        boolean hadFailed = state.hasFailed();
        syncing.lock();
        try {
            if (journaled) {
                state.checkChangeable();
                orFail(this::syncActive);
            }
            return true;
        } catch (StorageException failed) {
            if (!hadFailed && state.hasFailed()) {
                logUnsettled(failed);
            }
            return false;
        } finally {
            syncing.unlock();
        }
    }

    /**
     * Before the manifest relies on it: makes entries up to an index durable in their segment, not just in the journal. For who holds the
     * lock of syncs.
     */
    void syncSegmentUpTo(long index) throws IOException {
        if (journaled || state.view().bounds().durableIndex() < index) {
            syncActive();
        }
    }

    /** Only the active segment can hold what is not durable: a roll syncs the one before. For who holds the lock of syncs. */
    private long syncActive() throws IOException {
        LogView view = state.view();
        view.active().sync();
        // The segment of an older failure: its bytes were lost when it was closed to make room.
        state.checkChangeable();
        syncedMark.synced(view.active(), view.activeSize());
        synced = Synced.upToNow(view);
        journaled = false;
        return state.raiseDurable(view.bounds().lastIndex());
    }

    /** An empty segment, which the next manifest has to name. */
    Segment newSegment(Place start) throws IOException {
        SegmentInfo info = SegmentInfo.empty(nextSerial(), start.index(), start.offset());
        DiskFiles.createFile(context.directory().resolve(info.fileName()));
        Segment segment =
                new Segment(context.directory(), info, context.shared().files(), state::fail);
        segment.setLiveIndex(context.newIndex(segment.start()));
        return segment;
    }

    private long nextSerial() {
        changing.lock();
        try {
            return nextSerial++;
        } finally {
            changing.unlock();
        }
    }

    /** Ends a segment: from now on it is only read. */
    void seal(Segment segment) throws IOException {
        SparseIndex index = segment.liveIndex();
        if (index != null) {
            context.indexes().seal(segment, index);
        }
    }

    /** A segment as far as a place, beside the whole one, which readers may still be using. */
    Segment upTo(Segment whole, Place end) throws IOException {
        SparseIndex index = context.indexes().of(whole);
        index.truncate(end);
        SegmentInfo all = whole.info();
        long maxTimestamp = maxTimestamp(whole, index, end.position());
        SegmentInfo info = new SegmentInfo(
                all.serial(),
                all.baseIndex(),
                all.baseOffset(),
                end.position(),
                maxTimestamp,
                maxTimestamp == SegmentInfo.NO_TIMESTAMP ? RollRule.NOT_YET : all.firstTime());
        Segment cut = new Segment(context.directory(), info, context.shared().files(), state::fail);
        context.indexes().seal(cut, index);
        return cut;
    }

    /** The highest timestamp before a position, behind all that the index knows. */
    private static long maxTimestamp(Segment segment, SparseIndex index, long before) throws IOException {
        SparseIndex.Tail tail = index.tail();
        long max = tail.maxTimestampBefore();
        EntryScanner scanner = new EntryScanner(segment, tail.place(), before);
        while (scanner.hasNext()) {
            Located entry = scanner.peek();
            max = entry.entry().takesOffsets() ? Math.max(max, entry.entry().maxTimestamp()) : max;
            scanner.skip(entry);
        }
        return max;
    }

    void close(Segment segment) throws IOException {
        context.indexes().forget(segment);
        segment.close();
    }

    void delete(Segment segment) throws IOException {
        context.indexes().forget(segment);
        segment.delete();
    }

    /** Makes what a view says of the log true on disk, at once. */
    void commit(LogView view) throws IOException {
        context.notes().during(() -> view.manifest(Optional.empty()).write(context.directory()));
        marked = false;
    }

    /** Before the first change after a clean stop: the mark must not outlive what it says. */
    void removeCleanMark() throws IOException {
        if (marked) {
            commit(state.view());
        }
    }

    /** Syncs the log, marks it as cleanly closed unless it has failed, and closes its files. */
    void close() {
        votes.close();
        syncing.lock();
        changing.lock();
        try {
            try {
                dropBegun();
                markClean();
            } finally {
                closeFiles();
            }
        } catch (IOException e) {
            throw state.fail(e);
        } finally {
            changing.unlock();
            syncing.unlock();
        }
    }

    private void markClean() throws IOException {
        state.checkNotFailed();
        if (marked) {
            return;
        }
        LogView view = state.view();
        Segment active = view.active();
        active.sync();
        syncedMark.synced(active, view.activeSize()); // the manifest knows it only until the next change
        journaled = false;
        seal(active);
        LogBounds bounds = view.bounds();
        Manifest.End end = new Manifest.End(bounds.lastIndex(), bounds.endOffset());
        context.notes().during(() -> view.manifest(Optional.of(end)).write(context.directory()));
        marked = true;
    }

    private void closeFiles() throws IOException {
        for (Segment segment : state.view().segments()) {
            close(segment);
        }
        syncedMark.close();
    }
}
