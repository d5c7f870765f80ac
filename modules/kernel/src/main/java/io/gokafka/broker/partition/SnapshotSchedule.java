package io.gokafka.broker.partition;

import io.gokafka.broker.partition.SnapshotSaver.Image;
import org.jspecify.annotations.Nullable;

/**
 * Decides when the state of a partition is saved. A snapshot spares the next start reading the whole log, and lets the log begin later.
 *
 * <p>A snapshot must hold committed entries only, while the state runs ahead with what is appended. So an image is taken after an append, and is
 * saved once that append is committed.
 *
 * <p>Threading: for one thread at a time.
 */
final class SnapshotSchedule {
    /** A snapshot costs a sync. Fewer new and forgotten producers than these are not worth one. */
    private static final int MIN_TURNOVER = 32;

    /** A truncation rebuilds the state from the snapshot, so one partition has a bound beside the {@link ReplayBound}. */
    private static final long MAX_UNSAVED_BYTES = 64L << 20;

    private final SnapshotSaver saver;
    private final UnsavedEntries unsaved;
    private boolean wanted;
    private long savedTurnover;
    private @Nullable Image uncommitted;

    SnapshotSchedule(SnapshotSaver saver, UnsavedEntries unsaved) {
        this.unsaved = unsaved;
        this.saver = saver;
    }

    /** A batch of this size was applied to the state. */
    void applied(int bytes) {
        unsaved.add(bytes);
    }

    /** Asks for an image after the next append, however few bytes were appended. */
    void want() {
        wanted = true;
    }

    /** Takes an image if one is due. The state has all entries up to the index. */
    void afterAppend(long index, PartitionState state) {
        if (wanted || (uncommitted == null && unsaved.count().bytes() >= MAX_UNSAVED_BYTES)) {
            uncommitted = image(index, state);
            wanted = false;
        }
    }

    /** Entries up to the index are committed: saves the image that has waited for them, in the background. */
    void committed(long index) {
        Image taken = uncommitted;
        if (taken != null && taken.index() <= index) {
            uncommitted = null;
            saver.later(taken);
        }
    }

    /** Saves a state whose entries, up to the index, are all committed; in the background. */
    void saveCommitted(long index, PartitionState state) {
        wanted = false;
        saver.later(image(index, state));
    }

    private Image image(long index, PartitionState state) {
        savedTurnover = state.producers().turnover();
        byte[] bytes = state.image();
        unsaved.saved(bytes.length);
        return new Image(index, bytes);
    }

    /**
     * Whether many producers have come or gone since the last image. Only a snapshot knows when a producer was last seen: a replay takes each
     * producer in the log for a recent one.
     */
    boolean isOutdatedBy(ProducerTable producers) {
        return producers.turnover() - savedTurnover >= Math.max(MIN_TURNOVER, producers.size() / 4);
    }

    /** The log was truncated or replaced: the image that waits may hold entries that are gone. */
    void dropUncommitted() {
        uncommitted = null;
    }

    /** Entries and producers count from now: the state was restored from a snapshot of this size. */
    void restored(int stateBytes) {
        savedTurnover = 0;
        unsaved.saved(stateBytes);
    }
}
